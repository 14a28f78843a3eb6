#pragma once

#include "common/demo/played_scene.h"
#include "gui/inspector/query/range_chart.h"

namespace halab::app {

/// The chart of a scene, with its title and legend. It is painted without a cache, so that a PDF gets real text.
class SceneChart : public QWidget {
    Q_OBJECT

public:
    explicit SceneChart(QWidget* parent = nullptr);

    void showScene(const PlayedScene& played);
    void setFontPixels(qreal pixels);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    qreal paintLegend(QPainter& painter, qreal top) const;

    RangeChart m_chart; ///< Never shown; this widget paints it.
    QString m_title;
    qreal m_fontPixels = 1;
};

} // namespace halab::app
