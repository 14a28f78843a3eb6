#include "gui/operate/drill/drill_page.h"

#include "base/human_duration.h"
#include "base/text.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/operate/drill/drill_details_view.h"
#include "gui/operate/drill/drill_table.h"
#include "gui/views/accessibility/announcer.h"
#include "gui/workspace/panes/run_header_bar.h"
#include "verdict/judge.h"

#include <QProgressBar>
#include <QPushButton>

#include <algorithm>
#include <utility>

namespace halab::app {

void DrillPage::begin(
    const QString& title, verdict::DrillInput input, ClusterUpdater updateCluster, const DrillUpdate* known)
{
    m_header->title()->setText(tr("Drill: %1").arg(sanitizeLine(title)));
    const bool isCurrent = m_lastUpdate.isFinished && !m_isStopped && !m_isResultBorrowed &&
        m_lastUpdate.result.report.isComplete && !input.source.files.empty() &&
        input.source.files == m_input.source.files;
    m_input = std::move(input);
    m_updateCluster = std::move(updateCluster);
    m_repairs.clear();
    showNote({});
    resetRecordingState();
    if (isCurrent)
        return;
    if (known == nullptr)
        return start(1);
    cancel();
    m_options.simultaneousFailures = 1;
    m_shownFindingId.clear();
    m_hasUserSelection = m_isStopped = false;
    m_isResultBorrowed = true;
    onDrillUpdate(*known);
}

void DrillPage::cancel() { m_runner->cancel(); }

void DrillPage::focusFirst() { (m_tableBox->isHidden() ? static_cast<QWidget*>(m_details) : m_table)->setFocus(); }

void DrillPage::start(int simultaneousFailures)
{
    m_options.simultaneousFailures = simultaneousFailures;
    m_shownFindingId.clear();
    m_hasUserSelection = m_isStopped = m_isResultBorrowed = false;
    m_sinceStart.start();
    m_runner->start([input = m_input] { return input; }, m_options);
    m_tabs->setCurrent(m_tabs->button(drill_part::table) != nullptr ? drill_part::table : drill_part::finding);
    focusFirst(); // the clicked button is about to be hidden
    resetRecordingState();
    onDrillUpdate({});
}

void DrillPage::onDrillUpdate(const DrillUpdate& drillUpdate)
{
    m_lastUpdate = drillUpdate;
    const auto& report = m_lastUpdate.result.report;
    const bool isBroken = !report.findings.empty() && !report.findings.front().isUnavoidable();
    const bool hasVerdict = drillUpdate.isFinished || isBroken;
    m_headline->setText(hasVerdict ? sanitizeText(report.headline) : tr("Trying each failure…"));
    const drill::ClusterVerdict verdict = verdict::makeVerdict(m_lastUpdate.result);
    m_rows->setText(drillUpdate.isFinished ? sanitizeLine(joined(verdict.rows, " · ", drill::describeRow)) : QString());
    m_summary->setText(drillUpdate.isFinished
            ? sanitizeText(trimSpace(report.summary + " " + verdict.scope))
            : tr("The drill runs a simulated copy of this cluster. No notification leaves it."));
    const bool isUnknown =
        drillUpdate.isFinished && (!report.isComplete || report.outcome == drill::DrillReport::Outcome::NotEvaluated);
    setLook(m_verdictCard, "card", QLatin1String(isBroken ? "alert" : isUnknown ? "warning" : "soft"));
    m_notTriedLabel->setText(tr("Not tried: %1").arg(sanitizeLine(joined(report.notTested, " "))));
    m_assumptionsLabel->setText(tr("Assumed: %1").arg(sanitizeLine(joined(report.assumptions, " "))));
    m_notTriedLabel->setVisible(!report.notTested.empty());
    m_assumptionsLabel->setVisible(!report.assumptions.empty());
    showDeliveries();
    m_table->showRows(report.rows);
    if (!m_hasUserSelection && isBroken &&
        std::exchange(m_shownFindingId, report.findings.front().id) != report.findings.front().id)
        m_table->goToFinding(0);
    showProgress();
    showSelection();
    updateLayout();
    if (drillUpdate.isFinished)
        m_announcer->announce(m_runCountLabel->text() + QStringLiteral(". ") + m_headline->text());
}

void DrillPage::showDeliveries()
{
    constexpr qsizetype linesMax = 4;
    const auto& report = m_lastUpdate.result.report;
    QStringList lines;
    for (const auto& row : report.deliveries)
        lines << sanitizeLine(
            distinctTitleOf(row, report.deliveries) + " (" + describeRuleCount(row) + "): " + describeOutcomes(row));
    if (lines.size() > linesMax)
        lines = lines.first(linesMax - 1) << tr("The tab Alerts lists the others.");
    if (!lines.isEmpty())
        lines.prepend(tr("Who gets what when nothing fails:"));
    m_deliveries->setText(lines.join(u'\n'));
    m_caveats->setText(sanitizeText(joined(describeCaveats(report), " ")));
}

void DrillPage::showProgress()
{
    const auto& report = m_lastUpdate.result.report;
    const bool isFinished = m_lastUpdate.isFinished;
    auto runs = tr("%1 of %2 runs").arg(report.runsDone).arg(report.runs);
    if (!isFinished && report.runsDone > 1 && report.runsDone < report.runs) {
        const std::chrono::milliseconds left{
            m_sinceStart.elapsed() * qint64(report.runs - report.runsDone) / qint64(report.runsDone)};
        const auto rounded = std::chrono::ceil<std::chrono::duration<qint64, std::ratio<5>>>(left);
        runs = tr("%1, about %2 left").arg(runs, sanitizeLine(formatHumanDuration(rounded)));
    }
    m_runCountLabel->setText(isFinished && m_isStopped
            ? tr("Stopped after %1 of %2 runs").arg(report.runsDone).arg(report.runs)
            : !isFinished && m_lastUpdate.isExplaining ? tr("Looking for the causes…")
            : report.runs > 0                          ? runs
                                                       : QString());
    m_progress->setRange(0, std::max(1, int(report.runs)));
    m_progress->setValue(int(report.runsDone));
    m_progress->setVisible(!isFinished);
    m_stopButton->setText(isFinished ? tr("Try again") : tr("Cancel"));
    const bool canStop = !isFinished || m_isStopped;
    if (!canStop && m_stopButton->hasFocus())
        focusFirst();
    m_stopButton->setVisible(canStop);
    m_tryMoreButton->setText(
        m_isResultBorrowed ? tr("Try each failure at more moments") : tr("Try two failures at once"));
    m_tryMoreButton->setVisible(m_options.simultaneousFailures == 1 && isFinished && report.isComplete &&
        report.rows.size() > 1 && !report.notifiesNobody);
}

std::optional<std::size_t> DrillPage::selectedFinding() const
{
    const auto& findings = m_lastUpdate.result.report.findings;
    const auto found = std::ranges::find(findings, m_shownFindingId, &drill::DrillFinding::id);
    return found != findings.end() ? std::optional(std::size_t(found - findings.begin())) : m_table->currentFinding();
}

void DrillPage::showSelection()
{
    const auto& drilled = m_lastUpdate.result;
    const auto finding = selectedFinding();
    const bool isLimits = m_tabs->current() == drill_part::limits;
    const bool isAlerts = m_tabs->current() == drill_part::alerts;
    m_details->setAccessibleName(isLimits ? tr("Limits") : isAlerts ? tr("Alerts") : tr("Finding"));
    if (isLimits)
        m_details->showLimits(drilled.report);
    else if (isAlerts)
        m_details->showDeliveries(drilled.report);
    else if (finding)
        m_details->showFinding(drilled, *finding, m_lastUpdate.isFinished);
    else
        m_details->showRow(m_table->currentRow());
    const auto* cause = finding ? drilled.causeOf(*finding) : nullptr;
    const auto count = drilled.report.findings.size();
    m_buttons->setVisible(!isLimits && !isAlerts && count > 0);
    for (auto* button : {m_watchButton, m_copyLinkButton})
        button->setVisible(finding && m_lastUpdate.scenario);
    m_fixButton->setVisible(cause != nullptr && cause->isAdviceProven() && cause->repair->hasEdits());
    m_nextFindingButton->setVisible(count > (finding ? 1 : 0));
    m_nextFindingButton->setText(finding ? tr("Next (%1 of %2)").arg(*finding + 1).arg(count) : tr("First finding"));
}

void DrillPage::goToFinding(int direction)
{
    const auto& findings = m_lastUpdate.result.report.findings;
    if (findings.empty())
        return;
    const int count = int(findings.size());
    const auto current = selectedFinding();
    const auto next = std::size_t(current ? (int(*current) + direction + count) % count : 0);
    m_hasUserSelection = true;
    m_shownFindingId = findings[next].id;
    m_table->goToFinding(next);
    m_tabs->setCurrent(drill_part::finding);
    showSelection();
    updateLayout();
    m_announcer->announce(sanitizeText(describeFailures(findings[next].run.failures) + ". " + findings[next].headline));
}

void DrillPage::recordSelectedFinding()
{
    const auto index = selectedFinding();
    if (!index || !m_lastUpdate.scenario || m_findingBeingRecorded)
        return;
    m_findingBeingRecorded = m_lastUpdate.result.report.findings[*index];
    m_watchButton->setText(tr("Recording…"));
    m_runner->record([scenario = m_lastUpdate.scenario, finding = *m_findingBeingRecorded] {
        return lab::beginRecording(*scenario, finding);
    });
}

void DrillPage::resetRecordingState()
{
    m_findingBeingRecorded.reset();
    m_watchButton->setText(tr("Watch it"));
}

void DrillPage::applyRepair()
{
    const auto index = selectedFinding();
    const auto* cause = index ? m_lastUpdate.result.causeOf(*index) : nullptr;
    if (cause == nullptr || !cause->repair)
        return;
    auto after = verdict::withRepairApplied(m_input, cause->repair->edits);
    if (!after)
        return showNote(tr("Could not fix this: %1").arg(sanitizeText(after.error().toString())));
    const bool wasAppliedToCluster = m_updateCluster && m_updateCluster(m_input.ownCluster(), after->ownCluster());
    m_repairs.push_back(
        {.previousInput = std::exchange(m_input, std::move(*after)), .wasAppliedToCluster = wasAppliedToCluster});
    showNote(wasAppliedToCluster
            ? tr("The cluster in this window has the fix now. Your files are not changed.")
            : tr("Only the drill's copy has the fix. The cluster and your files are not changed."));
    start(m_options.simultaneousFailures);
}

void DrillPage::undoRepair()
{
    if (m_repairs.empty())
        return;
    auto last = std::move(m_repairs.back());
    m_repairs.pop_back();
    if (last.wasAppliedToCluster)
        m_updateCluster(m_input.ownCluster(), last.previousInput.ownCluster());
    m_input = std::move(last.previousInput);
    start(m_options.simultaneousFailures);
    showNote(tr("The last fix was taken back."));
}

void DrillPage::showNote(const QString& text)
{
    m_note->setText(text);
    m_undoButton->setVisible(!m_repairs.empty());
    m_noteBox->setVisible(!text.isEmpty());
    if (!text.isEmpty())
        m_announcer->announce(text);
}

} // namespace halab::app
