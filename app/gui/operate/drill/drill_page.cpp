#include "gui/operate/drill/drill_page.h"

#include "base/text.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/elided_label.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/operate/drill/drill_table.h"
#include "gui/operate/drill/drill_text.h"
#include "gui/views/accessibility/announcer.h"
#include "gui/workspace/panes/run_head.h"

#include <QProgressBar>
#include <QPushButton>

#include <algorithm>
#include <utility>

namespace halab::app {

void DrillPage::begin(const QString& title, deploy::Subject subject, Change change)
{
    m_head->title()->setText(tr("Drill: %1").arg(shownLine(title)));
    m_subject = std::move(subject);
    m_change = std::move(change);
    m_repairs.clear();
    say({});
    start(1);
}

void DrillPage::leave() { m_work->drop(); }

void DrillPage::focusFirst() { (m_tableBox->isHidden() ? static_cast<QWidget*>(m_text) : m_table)->setFocus(); }

void DrillPage::start(int failures)
{
    m_options.failures = failures;
    m_finding.clear();
    m_isChosen = m_isStopped = false;
    m_work->begin(m_subject, m_options);
    m_parts->setCurrent(m_parts->button(drill_part::table) != nullptr ? drill_part::table : drill_part::finding);
    focusFirst(); // the clicked button is about to be hidden
    endWatching();
    take({});
}

void DrillPage::take(const DrillNews& news)
{
    m_news = news;
    const auto& report = m_news.drilled.report;
    const bool isBroken = !report.findings.empty() && !report.findings.front().isUnavoidable();
    const bool hasVerdict = news.isOver || isBroken;
    m_headline->setText(hasVerdict ? shownText(report.headline) : tr("Trying each failure…"));
    m_summary->setText(news.isOver ? shownText(report.summary)
                                   : tr("The drill runs a simulated copy of this cluster. No notification leaves it."));
    const bool isUnknown =
        news.isOver && (!report.isComplete || report.outcome == lab::drill::Report::Outcome::NotJudged);
    setLook(m_verdict, "card", QLatin1String(isBroken ? "alert" : isUnknown ? "warning" : "soft"));
    m_notTried->setText(tr("Not tried: %1").arg(shownLine(joined(report.notTried, " "))));
    m_assumed->setText(tr("Assumed: %1").arg(shownLine(joined(report.assumed, " "))));
    m_notTried->setVisible(!report.notTried.empty());
    m_assumed->setVisible(!report.assumed.empty());
    m_table->showRows(report.rows);
    if (!m_isChosen && isBroken && std::exchange(m_finding, report.findings.front().id) != report.findings.front().id)
        m_table->goToFinding(0);
    showProgress();
    showChosen();
    arrange();
    if (news.isOver)
        m_announcer->say(m_runs->text() + QStringLiteral(". ") + m_headline->text());
}

void DrillPage::showProgress()
{
    const auto& report = m_news.drilled.report;
    const bool isOver = m_news.isOver;
    const auto runs = tr("%1 of %2 runs").arg(report.runsDone).arg(report.runs);
    m_runs->setText(isOver && m_isStopped    ? tr("Stopped after %1 of %2 runs").arg(report.runsDone).arg(report.runs)
            : !isOver && m_news.isExplaining ? tr("Looking for the causes…")
            : report.runs > 0                ? runs
                                             : QString());
    m_progress->setRange(0, std::max(1, int(report.runs)));
    m_progress->setValue(int(report.runsDone));
    m_progress->setVisible(!isOver);
    m_stop->setText(isOver ? tr("Try again") : tr("Cancel"));
    const bool canStop = !isOver || m_isStopped;
    if (!canStop && m_stop->hasFocus())
        focusFirst();
    m_stop->setVisible(canStop);
    m_pairs->setVisible(
        m_options.failures == 1 && isOver && report.isComplete && report.rows.size() > 1 && !report.notifiesNobody);
}

std::optional<std::size_t> DrillPage::chosenFinding() const
{
    const auto& findings = m_news.drilled.report.findings;
    const auto found = std::ranges::find(findings, m_finding, &lab::drill::Finding::id);
    return found != findings.end() ? std::optional(std::size_t(found - findings.begin())) : m_table->currentFinding();
}

void DrillPage::showChosen()
{
    const auto& drilled = m_news.drilled;
    const auto finding = chosenFinding();
    const bool isLimits = m_parts->current() == drill_part::limits;
    m_text->setAccessibleName(isLimits ? tr("Limits") : tr("Finding"));
    if (isLimits)
        m_text->showLimits(drilled.report);
    else if (finding)
        m_text->showFinding(drilled, *finding, m_news.isOver);
    else
        m_text->showRow(m_table->currentRow());
    const auto* cause = finding ? drilled.causeOf(*finding) : nullptr;
    const auto count = drilled.report.findings.size();
    m_buttons->setVisible(!isLimits && count > 0);
    for (auto* button : {m_watch, m_link})
        button->setVisible(finding && m_news.scenario);
    m_fix->setVisible(cause != nullptr && cause->repair && cause->repair->works);
    m_next->setVisible(count > (finding ? 1 : 0));
    m_next->setText(finding ? tr("Next (%1 of %2)").arg(*finding + 1).arg(count) : tr("First finding"));
}

void DrillPage::goToFinding(int by)
{
    const auto& findings = m_news.drilled.report.findings;
    if (findings.empty())
        return;
    const int count = int(findings.size());
    const auto now = chosenFinding();
    const auto next = std::size_t(now ? (int(*now) + by + count) % count : 0);
    m_isChosen = true;
    m_finding = findings[next].id;
    m_table->goToFinding(next);
    m_parts->setCurrent(drill_part::finding);
    showChosen();
    arrange();
    m_announcer->say(shownText(textOf(findings[next].run.failures) + ". " + findings[next].headline));
}

void DrillPage::watch()
{
    const auto index = chosenFinding();
    if (!index || !m_news.scenario || m_watched)
        return;
    m_watched = m_news.drilled.report.findings[*index];
    m_watch->setText(tr("Recording…"));
    m_work->record(m_news.scenario, *m_watched);
}

void DrillPage::endWatching()
{
    m_watched.reset();
    m_watch->setText(tr("Watch it"));
}

void DrillPage::fix()
{
    const auto index = chosenFinding();
    const auto* cause = index ? m_news.drilled.causeOf(*index) : nullptr;
    if (cause == nullptr || !cause->repair)
        return;
    auto after = deploy::repaired(m_subject, cause->repair->edits);
    if (!after)
        return say(tr("Could not fix this: %1").arg(shownText(after.error().toString())));
    const bool isInCluster = m_change && m_change(m_subject.cluster, after->cluster);
    m_repairs.push_back({.before = std::exchange(m_subject, std::move(*after)), .isInCluster = isInCluster});
    say(isInCluster ? tr("The cluster in this window has the fix now. Your files are not changed.")
                    : tr("Only the drill's copy has the fix. The cluster and your files are not changed."));
    start(m_options.failures);
}

void DrillPage::undo()
{
    if (m_repairs.empty())
        return;
    auto last = std::move(m_repairs.back());
    m_repairs.pop_back();
    if (last.isInCluster)
        m_change(m_subject.cluster, last.before.cluster);
    m_subject = std::move(last.before);
    start(m_options.failures);
    say(tr("The last fix was taken back."));
}

void DrillPage::say(const QString& text)
{
    m_note->setText(text);
    m_undo->setVisible(!m_repairs.empty());
    m_noteBox->setVisible(!text.isEmpty());
    if (!text.isEmpty())
        m_announcer->say(text);
}

} // namespace halab::app
