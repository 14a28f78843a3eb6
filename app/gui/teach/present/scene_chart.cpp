#include "gui/teach/present/scene_chart.h"

#include "common/plain_text.h"
#include "gui/inspector/query/chart_legend.h"
#include "gui/inspector/query/series_colors.h"
#include "gui/kit/charts/painted_chart.h"
#include "gui/kit/theme/theme.h"
#include "gui/workspace/panes/live_chart.h"

#include <QPainter>

#include <algorithm>

namespace halab::app {

SceneChart::SceneChart(QWidget* parent)
    : QWidget(parent)
{
    m_chart.setRenderer(std::make_unique<PaintedChart>());
    m_chart.setLessonStyle();
}

void SceneChart::showScene(const PlayedScene& played)
{
    const auto& definition = played.scene.chart;
    const auto answer = readChartAnswer(definition, played.chart);
    const bool hasResponse = played.chart.status != 0 || !played.chart.body.isEmpty();
    // The caption of a chart's own scene is its title.
    QStringList title{played.scene.kind == lab::Scene::Kind::Chart ? QString() : labTextAsLine(definition.title),
        hasResponse ? sanitizeLine(answer->error) : QString()};
    title.removeAll(QString());
    m_title = title.join(QStringLiteral(": "));
    m_chart.show(answer, played.snapshot->startedAt,
        serverColorsOf(*answer, QString::fromStdString(definition.node), played.snapshot));
    update();
}

void SceneChart::setFontPixels(qreal pixels)
{
    m_fontPixels = pixels;
    update();
}

/// Names the lines in rows from `top` on, and returns where they end. The title already names a single line.
qreal SceneChart::paintLegend(QPainter& painter, qreal top) const
{
    constexpr int entriesMax = 6;
    const auto& series = m_chart.answer()->series;
    if (series.isEmpty() || (series.size() == 1 && series.first().labels.size() != 1))
        return top;
    const auto names = distinguishingTexts(series, std::min(m_chart.seriesCount(), entriesMax));
    const QFontMetricsF metrics(painter.font());
    const qreal swatch = 1.6 * m_fontPixels, gap = 0.4 * m_fontPixels;
    QPointF at(0, top);
    for (int i = 0; i < names.size(); ++i) {
        const auto name = metrics.elidedText(sanitizeLine(names[i]), Qt::ElideRight, width() - swatch - 2 * gap);
        const qreal textWidth = metrics.horizontalAdvance(name) + gap;
        if (at.x() > 0 && at.x() + swatch + gap + textWidth > width())
            at = {0, at.y() + metrics.height()};
        const qreal middle = at.y() + metrics.height() / 2;
        auto pen = m_chart.penOf(i, m_fontPixels / 6);
        pen.setCapStyle(Qt::FlatCap);
        painter.setPen(pen);
        painter.drawLine(QPointF(at.x() + 2, middle), QPointF(at.x() + swatch, middle));
        painter.setPen(Theme::instance().colors().text);
        painter.drawText(QRectF(at.x() + swatch + gap, at.y(), textWidth, metrics.height()), Qt::AlignLeft, name);
        at.rx() += swatch + textWidth + 3 * gap;
    }
    return at.y() + metrics.height();
}

void SceneChart::paintEvent(QPaintEvent* /*event*/)
{
    if (!m_chart.answer())
        return;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    auto font = Theme::font(1, QFont::DemiBold);
    font.setPixelSize(std::max(1, qRound(m_fontPixels)));
    painter.setFont(font);
    painter.setPen(Theme::instance().colors().text);
    QRectF title;
    if (!m_title.isEmpty())
        painter.drawText(QRectF(rect()), Qt::TextWordWrap, m_title, &title);
    font.setWeight(QFont::Normal);
    painter.setFont(font);
    const qreal top = paintLegend(painter, title.bottom()) + m_fontPixels / 2;
    const qreal scale = m_fontPixels / QFontInfo(LabChart::labelFont()).pixelSize();
    const qreal margin = m_fontPixels; // for the halves of the first and last time label
    m_chart.resize(int((width() - 2 * margin) / scale), int((height() - top) / scale));
    painter.translate(margin, top);
    painter.scale(scale, scale);
    m_chart.paintAtCurrentSize(painter);
}

} // namespace halab::app
