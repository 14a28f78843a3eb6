#pragma once

// The story of the current step below the picture: a row for each node, on a time axis to scale. It
// stands still while a question asks about it.

#include "exercise/snapshot.h"
#include "gui/views/sequence/step_story_view.h"
#include "lab/words/step_story.h"

#include <QTimer>
#include <QWidget>

class QLabel;

namespace halab::app {

class ElidedLabel;

class StepStory : public QWidget {
    Q_OBJECT

public:
    explicit StepStory(QWidget* parent = nullptr);

    using QWidget::show;
    void show(const lab::SnapshotPtr& snapshot);
    void add(const lab::EventBatch& events);
    void clear();
    /// The finished step that somebody reads, from 0: its story stays until they go on. -1: the current one is told.
    void read(int step);

    /// A question asks about what is shown.
    bool isHeld() const { return !isZero(m_heldAt); }
    StepStoryView* view() const { return m_view; }

Q_SIGNALS:
    void eventWanted(quint64 event);
    void nodeChosen(const QString& node);

protected:
    void showEvent(QShowEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void refresh();
    void refreshHead();
    void applyTheme();
    void noteQuestion();

    lab::StoryReader m_reader;
    lab::SnapshotPtr m_snapshot;
    QLabel* m_title;
    ElidedLabel* m_note;
    QLabel* m_clock;
    StepStoryView* m_view;
    QTimer m_soon;
    Time m_heldAt = zeroTime;
    std::string m_heldStep; ///< whose question holds it
    int m_read = -1; ///< a finished step that is told
    std::uint64_t m_told = 0; ///< the revision that is shown
    Time m_toldAt = zeroTime;
};

/// The part of a run that is told at `now`. A step that only asks goes on with the story of the one before it, and so
/// does a finished one in which nothing began.
/// `last`: the id of the step to be told; empty: the current one.
StoryPart storyPart(
    const lab::StoryReader& reader, const lab::Snapshot& snapshot, Time now, const std::string& last = {});

} // namespace halab::app
