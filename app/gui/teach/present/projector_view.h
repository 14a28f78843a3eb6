#pragma once

// The full-screen window that the audience sees. It shows the presenter's current scene, or an overview that the
// teacher has chosen instead of its picture. Nodes and links have their menus; a click anywhere else advances the demo.
// The mouse cursor is hidden while idle.

#include "gui/teach/present/projector_content.h"
#include "lab/words/step_story.h"

#include <QTimer>
#include <QWidget>

#include <optional>

namespace halab::app {

class LabController;
class NodeComparisonView;
class Presenter;
class SceneView;
class StepStoryView;
class TopologyView;

class ProjectorView : public QWidget {
    Q_OBJECT

public:
    /// `events` are those of the run so far.
    ProjectorView(LabController& controller, Presenter& presenter, const std::vector<Event>& events = {});

    /// Overrides what the projector shows above the caption. `pair` selects two nodes side by side, the topology view
    /// or the step's timeline. Pass std::nullopt to return to the scene's own subject.
    void setPair(const std::optional<ProjectorContent>& pair);
    const std::optional<ProjectorContent>& pair() const { return m_pair; }
    TopologyView* topologyView() const;
    NodeComparisonView* pairView() const { return m_pairView; }

protected:
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void closeEvent(QCloseEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void showFrame();
    void showCursorBriefly();
    void addEvents(const std::vector<Event>& events);
    void connectTopology();

    Presenter& m_presenter;
    lab::StoryBuilder m_storyReader;
    SceneView* m_scene;
    NodeComparisonView* m_pairView;
    StepStoryView* m_story;
    std::optional<ProjectorContent> m_pair; ///< See setPair().
    QTimer m_hideCursorTimer;
};

} // namespace halab::app
