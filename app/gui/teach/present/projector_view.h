#pragma once

// The full-screen window that the audience sees. It shows the presenter's current scene, or an overview that the
// teacher has chosen instead of its picture. Nodes and links have their menus; a click anywhere else advances the demo.
// The mouse cursor is hidden while idle.

#include "gui/teach/present/projector_content.h"

#include <QTimer>
#include <QWidget>

#include <optional>

class QPushButton;

namespace halab::app {

class LabController;
class LaneView;
class NodeComparisonView;
class Presenter;
class SceneView;
class TopologyView;
struct SceneFrame;

class ProjectorView : public QWidget {
    Q_OBJECT

public:
    ProjectorView(LabController& controller, Presenter& presenter);

    /// Overrides what the projector shows above the caption. `pair` selects two nodes side by side, the topology view
    /// or the step's timeline. Pass std::nullopt to return to the scene's own subject.
    void setPair(const std::optional<ProjectorContent>& pair);
    const std::optional<ProjectorContent>& pair() const { return m_pair; }
    TopologyView* topologyView() const;
    NodeComparisonView* pairView() const { return m_pairView; }

Q_SIGNALS:
    // These repeat the signals of the picture, once the lab is in the state that it shows.
    void nodeMenuRequested(const QString& node, const QPoint& globalPosition);
    void linkMenuRequested(const QString& from, const QString& to, const QPoint& globalPosition);
    void frameMenuRequested(const QString& machineOrZone, bool isZone, const QPoint& globalPosition);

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
    void connectTopology();
    void placeAudienceButton(const SceneFrame& frame);

    Presenter& m_presenter;
    SceneView* m_scene;
    NodeComparisonView* m_pairView;
    LaneView* m_timeline;
    QPushButton* m_audienceButton;
    std::optional<ProjectorContent> m_pair; ///< See setPair().
    QTimer m_hideCursorTimer;
};

} // namespace halab::app
