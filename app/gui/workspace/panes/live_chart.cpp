#include "gui/workspace/panes/live_chart.h"

#include "gui/inspector/figures/legend_label.h"
#include "gui/inspector/query/chart_legend.h"
#include "gui/inspector/query/range_chart.h"
#include "gui/inspector/query/series_colors.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/flow_layout.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/elided_label.h"

#include <QRegularExpression>
#include <QVBoxLayout>

#include <algorithm>
#include <cmath>
#include <utility>

namespace halab::app {

namespace {

constexpr int legendEntriesMax = 8; ///< More would leave no room for the chart.

/// Returns the chart's expression without its label matchers. Charts that agree in it have the same unit.
QString chartQuantity(const lab::StepChart& chart)
{
    static const QRegularExpression matchers(QStringLiteral(R"(\{[^}]*\}|\s)"));
    return QString::fromStdString(chart.expression).remove(matchers);
}

/// Returns true if `chart` shows other values than `earlier` for the same times.
bool contradictsAnswer(const RangeChart& chart, const QueryAnswer& earlier)
{
    constexpr double settlingSeconds = 5; // the newest samples may have been on their way
    constexpr int differencesMin = 5;
    const auto& range = chart.answer()->question;
    const double end = std::min(range.end, earlier.question.end) - settlingSeconds;
    const auto isGone = [&](const QPointF& point) {
        for (int i = 0; i < chart.seriesCount(); ++i)
            if (chart.passesThrough(i, point))
                return false;
        return point.x() >= range.start && point.x() <= end && std::isfinite(point.y());
    };
    return std::ranges::any_of(earlier.series.mid(0, legendEntriesMax),
        [&](const AnswerSeries& series) { return std::ranges::count_if(series.points, isGone) >= differencesMin; });
}

} // namespace

QueryAnswerPtr readChartAnswer(const lab::StepChart& chart, const ChartResponse& response)
{
    const QueryQuestion question{.expression = QString::fromStdString(chart.expression),
        .isRange = true,
        .start = response.query.start,
        .end = response.query.end,
        .step = seconds(lab::StepChart::queryStep)};
    return readAnswer(question, response.status, response.body, 0);
}

LiveChart::LiveChart(LabAccess& lab, lab::StepChart chart, QWidget* parent)
    : QWidget(parent)
    , m_lab(lab)
    , m_definition(std::move(chart))
    , m_title(new ElidedLabel(this))
    , m_chart(new RangeChart(this))
    , m_legend(new QWidget(this))
    , m_earlierEntry(new LegendLabel(m_legend))
{
    m_title->setText(sanitizeLine(m_definition.title));
    m_title->setFont(Theme::font(1, QFont::DemiBold));
    m_chart->setObjectName(QStringLiteral("liveChart"));
    m_chart->setAccessibleName(m_title->text());
    m_chart->setLessonStyle();
    m_chart->setMinimumSize(1, 1);
    m_cooldown.setSingleShot(true);
    m_cooldown.setInterval(std::chrono::seconds{2}); // every query becomes an entry of the run's journal
    connect(&m_cooldown, &QTimer::timeout, this, [this] {
        m_isQuerying = false;
        query();
    });
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(10, 2, 6, 2);
    column->setSpacing(0);
    column->addWidget(m_title);
    column->addWidget(m_chart, 1);
    column->addWidget(m_legend);
    auto* legendRow = new FlowLayout(m_legend, 12, 0);
    for (int i = 0; i < legendEntriesMax; ++i) {
        m_legendEntries << new LegendLabel(m_legend);
        m_legendEntries.last()->hide();
        legendRow->addWidget(m_legendEntries.last());
    }
    legendRow->addWidget(m_earlierEntry);
    m_legend->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed); // a long name must not widen the pane
    m_legend->hide();
}

/// Names the lines. The title already names a single line, unless the query groups by a label.
void LiveChart::updateLegend()
{
    if (!m_chart->answer()) // the node is down
        return m_legend->hide();
    const auto& series = m_chart->answer()->series;
    auto names = distinguishingTexts(series, std::min(m_chart->seriesCount(), legendEntriesMax));
    if (names.size() == 1 && series.first().labels.size() != 1)
        names.clear();
    for (int i = 0; i < legendEntriesMax; ++i) {
        m_legendEntries[i]->setVisible(i < names.size());
        if (i >= names.size())
            continue;
        const auto pen = m_chart->penOf(i, 1);
        const auto swatch = pen.style() == Qt::SolidLine ? LegendLabel::Swatch::Line : LegendLabel::Swatch::DashedLine;
        m_legendEntries[i]->show(swatch, pen.color(), names[i]);
    }
    const bool hasEarlier = m_chart->earlierAnswer() != nullptr;
    m_earlierEntry->show(LegendLabel::Swatch::DashedLine, Theme::instance().colors().muted, tr("earlier result"));
    m_earlierEntry->setVisible(hasEarlier);
    m_legend->setVisible(hasEarlier || !names.isEmpty());
}

/// Keeps the previous line once the node answers differently about the past, as a store does with other flags.
void LiveChart::keepEarlierLine()
{
    if (m_chart->seriesCount() == 0)
        return;
    const auto last = std::exchange(m_lastAnswer, m_chart->answer());
    if (last && !m_chart->earlierAnswer() && contradictsAnswer(*m_chart, *last))
        m_chart->setEarlierAnswer(last);
}

void LiveChart::shareAxisWith(const QList<LiveChart*>& charts)
{
    QList<double> values;
    for (const auto* other : charts) {
        if (other == this || chartQuantity(other->m_definition) != chartQuantity(m_definition))
            continue;
        const auto [low, high] = other->m_chart->valueRange();
        values << low << high;
    }
    m_chart->setSharedValues(values);
}

void LiveChart::showSnapshot(const lab::SnapshotPtr& snapshot, Time stepStart)
{
    m_snapshot = snapshot;
    if (std::exchange(m_stepStart, stepStart) != stepStart) {
        m_lastAnswer.reset();
        m_chart->setEarlierAnswer(nullptr);
    }
    query();
}

void LiveChart::showEvent(QShowEvent* /*event*/) { query(); }

/// A hidden chart asks only for its first line, to have one from before the student's change.
void LiveChart::query()
{
    if (!m_snapshot || (!isVisible() && !isZero(m_queriedUntil)) || m_isQuerying || m_chart->reading())
        return;
    const Time until = std::chrono::floor<std::chrono::seconds>(m_snapshot->now);
    if (std::exchange(m_queriedUntil, until) == until)
        return;
    const auto range = makeChartQuery(m_definition, m_snapshot->startedAt, m_stepStart, until);
    const auto node = QString::fromStdString(m_definition.node);
    m_isQuerying = true;
    m_lab.request({.node = node, .target = range.target, .body = {}}, this,
        [this, node, range](const LabAccess::Answer& response) {
            const auto answer =
                readChartAnswer(m_definition, {.query = range, .status = response.status, .body = response.body});
            const auto title = sanitizeLine(m_definition.title);
            m_title->setText(
                answer->error.isEmpty() ? title : QStringLiteral("%1: %2").arg(title, sanitizeLine(answer->error)));
            m_chart->show(answer, m_snapshot->startedAt, serverColorsOf(*answer, node, m_snapshot));
            keepEarlierLine();
            updateLegend();
            Q_EMIT valuesChanged();
            m_cooldown.start();
        });
}

} // namespace halab::app
