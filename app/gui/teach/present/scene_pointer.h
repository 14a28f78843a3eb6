#pragma once

#include "exercise/step_display.h"

#include <QWidget>

namespace halab::app {

class TopologyView;

/// Covers the picture of a scene, and outlines the link, machines and zones that the scene points at. The picture
/// highlights the nodes itself.
class ScenePointer : public QWidget {
public:
    /// `topology` becomes the parent.
    explicit ScenePointer(TopologyView* topology);

    void pointAt(const lab::SceneFocus& focus);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    TopologyView* m_topology;
    lab::SceneFocus m_focus;
};

} // namespace halab::app
