#pragma once

// A variation that was played, as the calm view shows a lab: the picture, and its story below. Nothing can be done to
// its nodes.

#include "gui/views/topology/state_history.h"
#include "gui/workspace/runs/variation_player.h"
#include "lab/words/step_story.h"

#include <QElapsedTimer>
#include <QTimer>
#include <QWidget>

class QPushButton;

namespace halab::app {

class StepStoryView;
class TopologyView;
class WrapLabel;

class VariationView : public QWidget {
    Q_OBJECT

public:
    struct Texts {
        QString title;
        QString question; ///< stands in the place of the outcome while it plays
        QString back; ///< the button that leaves
    };

    explicit VariationView(QWidget* parent);

    /// Its end.
    void showPlayed(const PlayedVariationPtr& played, const Texts& texts);
    /// From its beginning, and faster than the lab's time if it is long.
    void play();
    bool isPlaying() const { return m_frames.isActive(); }

    TopologyView* picture() const { return m_picture; }
    StepStoryView* story() const { return m_story; }
    QPushButton* backButton() const { return m_back; }

Q_SIGNALS:
    void backWanted();
    void ended(const QString& outcome); ///< its end is shown

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    QWidget* makeHead();
    void advance();
    void showMoment(Time moment);
    void showEnd();

    PlayedVariationPtr m_played;
    lab::SnapshotPtr m_shown; ///< one of its frames
    Texts m_texts;
    StateHistory m_state;
    lab::StoryReader m_reader;
    QTimer m_frames;
    QElapsedTimer m_playing;
    WrapLabel *m_title = nullptr, *m_summary = nullptr, *m_details = nullptr;
    QPushButton *m_play = nullptr, *m_back = nullptr;
    TopologyView* m_picture;
    StepStoryView* m_story;
};

} // namespace halab::app
