#include "gui/shell/clusters/weak_spot_finder.h"

#include "base/i18n.h"
#include "base/text.h"
#include "explain/teaching_exercise.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/operate/cluster/cluster_panel.h"
#include "gui/operate/editor/edit_texts.h"
#include "gui/operate/editor/topology_editor.h"
#include "gui/operate/editor/weak_spot_list.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/clusters/cluster_editing.h"
#include "gui/shell/clusters/cluster_tools.h"
#include "gui/shell/clusters/design_bars.h"
#include "gui/shell/clusters/lab_drill.h"
#include "gui/shell/lab_page.h"

#include <QMenu>
#include <QToolButton>

#include <algorithm>

namespace halab::app {

using drill::WeakSpot;

namespace {

QString weakSpotMarkText(WeakSpot::Harm harm, const WeakSpot::Place& place)
{
    if (place.kind == WeakSpot::Place::Kind::Link) // a text would cover the cards
        return QStringLiteral("!");
    switch (harm) {
    case WeakSpot::Harm::LosesAllAlerts:
        return WeakSpotFinder::tr("! failure loses all alerts");
    case WeakSpot::Harm::LosesAlerts:
        return WeakSpotFinder::tr("! failure loses alerts");
    case WeakSpot::Harm::DelaysAlerts:
        return WeakSpotFinder::tr("! failure delays alerts");
    case WeakSpot::Harm::NotifiesWrongly:
        break;
    }
    return WeakSpotFinder::tr("! failure sends wrong notifications");
}

std::string placeName(const WeakSpot::Place& place)
{
    return place.otherEnd.empty() ? place.name : place.name + " – " + place.otherEnd;
}

} // namespace

WeakSpotFinder::WeakSpotFinder(LabController& controller, LabPage& page, LabDrill& drill)
    : QObject(&drill)
    , m_page(page)
    , m_drill(drill)
    , m_list(new WeakSpotList(page.cluster()->panel()))
{
    page.cluster()->panel()->addSection(m_list);
    m_list->hide();
    m_startTimer.setSingleShot(true);
    auto* toggle = page.cluster()->verdictBar()->weakSpotsButton();
    connect(&m_startTimer, &QTimer::timeout, this, &WeakSpotFinder::start);
    connect(toggle, &QToolButton::toggled, this, &WeakSpotFinder::invalidate);
    connect(page.cluster(), &ClusterTools::kindChanged, toggle, [toggle] { toggle->setChecked(false); });
    connect(&controller, &LabController::labModified, this, &WeakSpotFinder::invalidate);
    connect(&controller, &LabController::restarting, toggle, [toggle] { toggle->setChecked(false); });
    connect(&m_runner, &AsyncDrillRunner::progressed, this, &WeakSpotFinder::show);
    connect(m_list, &WeakSpotList::watchRequested, this, &WeakSpotFinder::watch);
    connect(m_list, &WeakSpotList::fixRequested, this, &WeakSpotFinder::fix);
    connect(&page.cluster()->editing().editor(), &TopologyEditor::markPressed, this, &WeakSpotFinder::showMarkMenu);
}

void WeakSpotFinder::invalidate()
{
    const bool isOn = m_page.cluster()->verdictBar()->weakSpotsButton()->isChecked();
    ++m_generation;
    m_runner.cancel();
    show({});
    m_list->setVisible(isOn);
    if (isOn)
        m_startTimer.start(0);
    else
        m_startTimer.stop();
}

void WeakSpotFinder::start()
{
    m_drill.fetchInput([this, generation = m_generation](Result<rootcause::DrillInput> input) {
        if (generation != m_generation)
            return;
        if (!input)
            return show(
                {.result = {.report = {.headline = input.error().toString()}, .causes = {}}, .isFinished = true});
        m_input = std::move(*input);
        m_runner.start(m_input, drill::weakSpotOptions());
    });
}

void WeakSpotFinder::show(const DrillUpdate& update)
{
    m_update = update;
    m_spots = drill::findWeakSpots(update.result.report);
    QList<WeakSpotList::Item> items;
    std::vector<EditorOverlay::Mark> marks;
    for (const WeakSpot& spot : m_spots) {
        for (const auto& place : spot.places)
            if (std::ranges::count(marks, place, &EditorOverlay::Mark::place) == 0)
                marks.push_back(
                    {.place = place, .text = weakSpotMarkText(spot.harm, place), .spot = std::size_t(items.size())});
        const auto& finding = update.result.report.findings[spot.findingIndex];
        const auto* cause = update.result.causeOf(spot.findingIndex);
        const auto designFix = designFixOf(spot);
        auto& item = items.emplace_back();
        item.title = finding.run.failures.empty() ? tr("Without any failure")
                                                  : sanitizeLine(describeFailures(finding.run.failures));
        item.text = sanitizeText(finding.headline);
        if (spot.places.size() > 1)
            item.text += u' ' + tr("Marked: %1.").arg(sanitizeLine(joined(spot.places, ", ", placeName)));
        // The cause arrives seconds later. A card that has a fix ignores it, so that its buttons stay where they are.
        if (designFix)
            item.fix = describeDesignEdit(*designFix);
        else if (cause && triedRepairOf(spot))
            item.fix = sanitizeText(cause->advice);
        if (cause && !designFix) {
            item.text += u' ' + sanitizeText(cause->explanation.text);
            if (item.fix.isEmpty() && !cause->advice.empty())
                item.text += u' ' +
                    (cause->repair ? QStringLiteral("%1") : tr("Not tried: %1")).arg(sanitizeText(cause->advice));
            if (const auto exercise = explain::formatExerciseReference(cause->keyword); !exercise.empty())
                item.text += u' ' + sanitizeText(exercise);
        }
    }
    m_list->setItems(items);
    m_page.cluster()->editing().editor().overlay().setMarks(std::move(marks));
    showStatus();
}

void WeakSpotFinder::showStatus()
{
    const auto& report = m_update.result.report;
    const auto failures = std::max<qsizetype>(qsizetype(report.rows.size()) - 1, 0); // the first row has no failure
    const auto tried = std::ranges::count_if(
        report.rows, [](const auto& row) { return !row.failures.empty() && row.runsDone == row.runs; });
    auto progress = tr("Tried %1 of %2 failures, each at one moment.").arg(tried).arg(failures);
    if (failures == 0)
        progress = m_update.isFinished ? tr("No failure was tried.") : tr("Trying the cluster without a failure.");
    for (const std::string& caveat : describeCaveats(report))
        progress += u' ' + sanitizeText(caveat);
    QString heading = tr("Looking for weak spots…");
    const char* role = "muted";
    if (!m_spots.empty()) {
        heading = sanitizeLine(I18n::tr("%n weak spot|%n weak spots", nullptr, int(m_spots.size())));
        role = "error";
    } else if (m_update.isFinished && report.isComplete &&
        report.outcome == drill::DrillReport::Outcome::NothingFound) {
        heading = tr("No weak spot found");
        role = "ok";
        progress += u' ' + tr("Only the drill tries whether somebody learns of a failure.");
    } else if (m_update.isFinished) {
        heading = tr("This cluster cannot be judged");
        progress = sanitizeText(report.headline) + u' ' + progress;
    }
    m_list->setStatus(heading, role, progress);
    m_page.cluster()->verdictBar()->setSearchVerdict(heading, role);
    if (m_update.isFinished)
        Q_EMIT m_page.cluster()->editing().announced(heading + QStringLiteral(". ") + progress);
}

const rootcause::DrillRepair* WeakSpotFinder::triedRepairOf(const WeakSpot& spot) const
{
    const auto* cause = m_update.result.causeOf(spot.findingIndex);
    return cause && cause->isAdviceProven() && cause->repair->hasEdits() ? &*cause->repair : nullptr;
}

std::optional<lab::DesignEdit> WeakSpotFinder::designFixOf(const WeakSpot& spot) const
{
    return drill::suggestDesignFix({.title = {}, .site = m_input.cluster.site, .nodes = m_input.cluster.nodes},
        m_update.result.report.findings[spot.findingIndex]);
}

void WeakSpotFinder::showMarkMenu(std::size_t spot, const QPoint& globalPosition)
{
    const auto item = m_list->items().value(qsizetype(spot));
    auto* menu = new QMenu(&m_page);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addAction(sanitizeLabel(item.title))->setEnabled(false);
    menu->addAction(tr("Watch it"), this, [this, spot] { watch(spot); });
    if (!item.fix.isEmpty())
        menu->addAction(tr("Fix it"), this, [this, spot] { fix(spot); });
    // A new finding can change the numbers of the weak spots.
    connect(&m_runner, &AsyncDrillRunner::progressed, menu, [this, menu, spot, title = item.title] {
        if (m_list->items().value(qsizetype(spot)).title != title)
            menu->close();
    });
    menu->popup(globalPosition);
}

void WeakSpotFinder::watch(std::size_t spot)
{
    if (spot >= m_spots.size() || !m_update.scenario)
        return;
    const auto index = m_spots[spot].findingIndex;
    const auto& finding = m_update.result.report.findings[index];
    const auto* cause = m_update.result.causeOf(index);
    m_drill.watch([scenario = m_update.scenario, finding] { return lab::beginRecording(*scenario, finding); }, finding,
        cause ? std::optional(*cause) : std::nullopt);
}

void WeakSpotFinder::fix(std::size_t spot)
{
    if (spot >= m_spots.size())
        return;
    if (const auto edit = designFixOf(m_spots[spot]))
        return m_page.cluster()->editing().request(*edit);
    const auto* repair = triedRepairOf(m_spots[spot]);
    if (!repair)
        return;
    const auto after = rootcause::withRepairApplied(m_input, repair->edits);
    if (!after || !m_drill.applyFix(m_input.cluster, after->cluster))
        Q_EMIT m_page.cluster()->statusMessage(tr("A running cluster cannot get this fix. Change your files."));
}

} // namespace halab::app
