#include "gui/inspector/figures/scrape_cost.h"

#include "base/words.h"
#include "gui/kit/widgets/lab_time.h"

#include <QCoreApplication>
#include <QLocale>

#include <cmath>

namespace halab::app {

namespace {

/// Provides tr() with the translation context of this file.
struct CostText {
    Q_DECLARE_TR_FUNCTIONS(ScrapeCost)
};

QString wholeNumber(double value)
{
    return QLocale(QString::fromStdString(Words::language())).toString(qint64(std::llround(value)));
}

QString perSecond(double bytes)
{
    constexpr double kilo = 1000;
    return bytes < kilo       ? CostText::tr("%1 B/s").arg(wholeNumber(bytes))
        : bytes < kilo * kilo ? CostText::tr("%1 kB/s").arg(decimalText(bytes / kilo, bytes < 10 * kilo ? 1 : 0))
                              : CostText::tr("%1 MB/s").arg(decimalText(bytes / kilo / kilo));
}

QString gapText(double seconds) { return seconds > 0 ? spanText(seconds) : CostText::tr("none"); }

} // namespace

FigureTable ScrapeCost::table() const
{
    const bool isAlone = servers.size() < 2;
    const auto both = isAlone ? CostText::tr("two (estimate)")
        : servers.size() == 2 ? CostText::tr("two")
                              : CostText::tr("all %1").arg(servers.size());
    const double factor = isAlone ? 2 : 1; // Estimate: a second server would double the load.
    FigureTable out{.head = {QString(), CostText::tr("one server"), both}, .rows = {}, .numbers = {1, 2}, .wide = 0};
    const auto row = [&](const QString& title, const QString& alone, const QString& together) {
        out.rows << FigureRow{.cells = {title, alone, together},
            .toolTip = CostText::tr("%1: one server %2, %3 %4").arg(title, alone, both, together)};
    };
    row(CostText::tr("samples per second"), wholeNumber(one.samples), wholeNumber(all.samples * factor));
    if (all.bytes > 0)
        row(CostText::tr("read from targets"), perSecond(one.bytes), perSecond(all.bytes * factor));
    row(CostText::tr("different series"), wholeNumber(one.series), wholeNumber(all.series));
    row(CostText::tr("gap in the graph"), gapText(one.gap), isAlone ? CostText::tr("none") : gapText(all.gap));
    return out;
}

FigureTable ScrapeCost::plainTable(Time start) const
{
    FigureTable out{.head = {CostText::tr("seconds since the lab started")}, .rows = {}};
    for (const auto& server : servers)
        out.head << CostText::tr("%1, samples per second").arg(server);
    for (qsizetype i = 0; i < (rates.isEmpty() ? 0 : rates.front().size()); ++i) {
        QStringList cells{QString::number(seconds(from - start) + (double(i) * seconds(bar)), 'f', 1)};
        for (const auto& ofServer : rates)
            cells << QString::number(ofServer[i], 'f', 1);
        out.rows << FigureRow{.cells = cells};
    }
    return out;
}

QString ScrapeCost::summary() const
{
    if (servers.size() < 2)
        return CostText::tr("A second server would scrape the same series again. In return, graphs would continue "
                            "while one server is down.");
    const double factor = one.samples > 0 ? all.samples / one.samples : 0;
    const auto work = std::abs(factor - 2) < 0.05 ? CostText::tr("Twice the work")
                                                  : CostText::tr("%1 times the work").arg(decimalText(factor));
    const double more = all.series - one.series;
    const auto found =
        more < 0.5 ? CostText::tr("no additional series") : CostText::tr("%1 additional series").arg(wholeNumber(more));
    const auto bought = all.gap > 0 ? CostText::tr("While all servers were down, no samples were stored.")
        : one.gap > 0               ? CostText::tr("In return, the graph has no gap.")
                                    : CostText::tr("In return, the graph continues while one server is down.");
    return QStringLiteral("%1, %2. %3").arg(work, found, bought);
}

} // namespace halab::app
