// The part of LinkController that builds the choices of the "Copy a link" dialog for the current screen.

#include "common/lab_time.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/panel/inspector_panel.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/operate/drill/drill_page.h"
#include "gui/operate/sharing/link_dialog.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/clusters/lab_drill.h"
#include "gui/shell/lab_page.h"
#include "gui/shell/opening/link_controller.h"
#include "gui/shell/opening/run_files.h"
#include "gui/shell/window_pages.h"
#include "gui/workspace/panes/rewind_controller.h"
#include "gui/workspace/recordings/recording_page.h"
#include "lab/recording/resume_recording.h"
#include "share/link_lab.h"

#include <algorithm>

namespace halab::app {

namespace {

using lab::journal::JournalPosition;

QString momentLinkTitle(const Playhead& playhead)
{
    return LinkController::tr("This moment of the run, %1").arg(labTime(playhead.moment(), playhead.labStart()));
}

QString notSimulatedNotice()
{
    return LinkController::tr("This run is not simulated, so a link cannot repeat its moments.");
}

void addStepLinks(LinkOffers& offers, const lab::RecordedLab& lab, std::uint64_t seed, const lab::Exercise& exercise,
    const lab::GuideView* guide)
{
    for (std::size_t i = 0; i < exercise.steps.size(); ++i) {
        const auto& step = exercise.steps[i];
        const auto& title = guide && i < guide->steps.size() ? guide->steps[i].title : exercise.shown(step.title);
        offers.drafts.emplace_back(LinkController::tr("Step %1: %2").arg(i + 1).arg(sanitizeLine(title)),
            share::makeStepDraft(lab, seed, step.id));
    }
}

} // namespace

void LinkController::copy()
{
    const auto offersForFinding = [](share::ShareLink draft) {
        auto title = tr("The finding: %1").arg(sanitizeLine(draft.finding.headline));
        return LinkOffers{.drafts = {{std::move(title), std::move(draft)}}};
    };
    if (visibleLink() == &m_findingLink)
        return showLinkDialog(offersForFinding(m_findingLink.link));
    if (m_drill.isShown()) {
        const auto& drillState = m_drill.page()->lastUpdate();
        const auto chosen = m_drill.page()->selectedFinding();
        if (!chosen || !drillState.scenario)
            return showMessageBox(m_pages.window(), tr("Choose a finding first."));
        return showLinkDialog(offersForFinding(
            share::makeFindingDraft(*drillState.scenario, drillState.result.report.findings[*chosen])));
    }
    if (m_pages.currentWidget() == m_runs.page())
        return offerRecording();
    if (!m_pages.isInLab() || !m_controller.isOpen() || !m_controller.snapshot())
        return showMessageBox(m_pages.window(), tr("Open an exercise, a cluster or a recording first."));
    offerLab();
}

void LinkController::offerLab()
{
    const auto snapshot = m_controller.snapshot();
    auto lab = share::loadLabFromFolder(m_controller.options().labFolder, snapshot->timing);
    if (lab) {
        lab->part = snapshot->guide.part;
        lab->seed = snapshot->seed;
    }
    const auto exercise = lab.and_then(lab::exerciseOf);
    if (!exercise)
        return showMessageBox(m_pages.window(), sanitizeText(exercise.error().toString()));
    LinkOffers offers{.drafts = {}, .unavailableReason = m_controller.isSimulated() ? QString() : notSimulatedNotice()};
    addStepLinks(offers, *lab, snapshot->seed, *exercise, &snapshot->guide);
    offers.defaultIndex =
        snapshot->guide.finished ? int(offers.drafts.size()) - 1 : std::max(0, snapshot->guide.currentStep);
    const auto& playhead = m_pages.lab()->rewind()->playhead();
    const auto past = playhead.isLive() ? std::nullopt : std::optional(playhead.moment() - playhead.labStart());
    m_controller.fetchJournal(
        this, [=, this, moment = momentLinkTitle(playhead)](const auto& journal, const JournalPosition& now) mutable {
            if (m_controller.isSimulated()) {
                offers.drafts.emplace(offers.drafts.begin(), moment,
                    share::makeMomentDraft(*lab, journal, past ? JournalPosition::endOf(*past) : now));
                offers.defaultIndex = past ? 0 : offers.defaultIndex + 1;
            }
            if (!lab->isCluster)
                return showLinkDialog(offers);
            // include unapplied edits, as saving a cluster does
            m_pages.lab()->inspector()->configurationPage()->sendAllEdits();
            m_controller.fetchLabFiles(this, [=, this](const share::LinkFiles& files) mutable {
                offers.drafts.emplace_back(tr("This cluster with its files and flags, from its start"),
                    share::makeClusterDraft(lab->id, files, snapshot->seed));
                offers.defaultIndex = past && offers.drafts.size() > 1 ? 0 : int(offers.drafts.size()) - 1;
                showLinkDialog(offers);
            });
        });
}

void LinkController::offerRecording()
{
    const auto& recording = *m_runs.page()->recording();
    const auto& lab = recording.lab;
    const auto& playhead = m_runs.page()->panes()->rewind()->playhead();
    LinkOffers offers;
    if (const auto journal = lab::journalOf(recording))
        offers.drafts.emplace_back(momentLinkTitle(playhead),
            share::makeMomentDraft(lab, *journal, JournalPosition::endOf(playhead.moment() - playhead.labStart())));
    else
        offers.unavailableReason = lab.runtime != "simulated"
            ? notSimulatedNotice()
            : tr("This recording has no actions, so a link cannot repeat its moments.");
    if (const auto exercise = lab::exerciseOf(lab); exercise && !exercise->isCluster())
        addStepLinks(offers, lab, lab.seed, *exercise, nullptr);
    else
        offers.drafts.emplace_back(
            tr("The cluster as the recording began"), share::makeClusterDraft(lab.id, lab.files, lab.seed));
    showLinkDialog(offers);
}

void LinkController::showLinkDialog(LinkOffers offers)
{
    auto* dialog = new LinkDialog(std::move(offers), m_labsFolder, m_pages.window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->open();
}

} // namespace halab::app
