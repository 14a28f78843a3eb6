#pragma once

// The panel below the topology view that shows the story of the current step: one row per node on a linear time axis.
// It freezes while a question asks about it.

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
    /// Shows the story of the finished step with this 0-based index while the user reviews it. -1 returns to the
    /// current step.
    void read(int step);

    /// Returns true while the story is frozen because an unanswered question asks about it.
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
    std::string m_heldStep; ///< The step whose question froze the story.
    int m_read = -1; ///< See setReviewedStep().
    std::uint64_t m_told = 0; ///< Revision of m_reader that is displayed.
    Time m_toldAt = zeroTime;
};

/// Returns the time range of a step's story as of `now`. An empty `stepId` selects the current step. A step that only
/// asks questions continues the previous step's story, as does a finished step in which nothing began.
StoryPart storyPart(
    const lab::StoryReader& reader, const lab::Snapshot& snapshot, Time now, const std::string& last = {});

} // namespace halab::app
