#include "gui/inspector/figures/scrape_cost.h"

#include "base/i18n.h"
#include "common/lab_time.h"

#include <QCoreApplication>
#include <QLocale>

#include <cmath>

namespace halab::app {

namespace {

/// Provides tr() with the translation context of this file.
struct CostText {
    Q_DECLARE_TR_FUNCTIONS(ScrapeCost)
};

QString formatRoundedNumber(double value)
{
    return QLocale(QString::fromStdString(I18n::language())).toString(qint64(std::llround(value)));
}

QString formatByteRate(double bytes)
{
    constexpr double kilo = 1000;
    return bytes < kilo       ? CostText::tr("%1 B/s").arg(formatRoundedNumber(bytes))
        : bytes < kilo * kilo ? CostText::tr("%1 kB/s").arg(decimalText(bytes / kilo, bytes < 10 * kilo ? 1 : 0))
                              : CostText::tr("%1 MB/s").arg(decimalText(bytes / kilo / kilo));
}

QString gapText(double seconds) { return seconds > 0 ? spanText(seconds) : CostText::tr("none"); }

} // namespace

FigureTable ScrapeCost::table() const
{
    const bool isSingleServer = servers.size() < 2;
    const auto combinedHeader = isSingleServer ? CostText::tr("two (estimate)")
        : servers.size() == 2                  ? CostText::tr("two")
                                               : CostText::tr("all %1").arg(servers.size());
    const double factor = isSingleServer ? 2 : 1; // Estimate: a second server would double the load.
    FigureTable out{.headers = {QString(), CostText::tr("one server"), combinedHeader},
        .rows = {},
        .numericColumns = {1, 2},
        .stretchColumn = 0};
    const auto row = [&](const QString& title, const QString& alone, const QString& together) {
        out.rows << FigureRow{.cells = {title, alone, together},
            .toolTip = CostText::tr("%1: one server %2, %3 %4").arg(title, alone, combinedHeader, together)};
    };
    row(CostText::tr("samples per second"), formatRoundedNumber(single.samples),
        formatRoundedNumber(combined.samples * factor));
    if (combined.bytes > 0)
        row(CostText::tr("read from targets"), formatByteRate(single.bytes), formatByteRate(combined.bytes * factor));
    row(CostText::tr("different series"), formatRoundedNumber(single.series), formatRoundedNumber(combined.series));
    row(CostText::tr("gap in the graph"), gapText(single.gap),
        isSingleServer ? CostText::tr("none") : gapText(combined.gap));
    return out;
}

FigureTable ScrapeCost::exportTable(Time start) const
{
    FigureTable out{.headers = {CostText::tr("seconds since the lab started")}, .rows = {}};
    for (const auto& server : servers)
        out.headers << CostText::tr("%1, samples per second").arg(server);
    for (qsizetype i = 0; i < (rates.isEmpty() ? 0 : rates.front().size()); ++i) {
        QStringList cells{QString::number(seconds(from - start) + (double(i) * seconds(barDuration)), 'f', 1)};
        for (const auto& serverRates : rates)
            cells << QString::number(serverRates[i], 'f', 1);
        out.rows << FigureRow{.cells = cells};
    }
    return out;
}

QString ScrapeCost::summary() const
{
    if (servers.size() < 2)
        return CostText::tr("A second server would scrape the same series again. In return, graphs would continue "
                            "while one server is down.");
    const double factor = single.samples > 0 ? combined.samples / single.samples : 0;
    const auto work = std::abs(factor - 2) < 0.05 ? CostText::tr("Twice the work")
                                                  : CostText::tr("%1 times the work").arg(decimalText(factor));
    const double extraSeries = combined.series - single.series;
    const auto extraSeriesText = extraSeries < 0.5
        ? CostText::tr("no additional series")
        : CostText::tr("%1 additional series").arg(formatRoundedNumber(extraSeries));
    const auto benefit = combined.gap > 0 ? CostText::tr("While all servers were down, no samples were stored.")
        : single.gap > 0                  ? CostText::tr("In return, the graph has no gap.")
                                          : CostText::tr("In return, the graph continues while one server is down.");
    return QStringLiteral("%1, %2. %3").arg(work, extraSeriesText, benefit);
}

} // namespace halab::app
