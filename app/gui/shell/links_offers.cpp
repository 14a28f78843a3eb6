// The part of LinkController that collects the links that can be made for the current screen.

#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/panel/inspector_panel.h"
#include "gui/kit/widgets/lab_time.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/operate/drill/drill_page.h"
#include "gui/operate/sharing/link_dialog.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/lab_drill.h"
#include "gui/shell/lab_page.h"
#include "gui/shell/links.h"
#include "gui/shell/run_files.h"
#include "gui/shell/window_pages.h"
#include "gui/workspace/panes/rewind.h"
#include "gui/workspace/recordings/recording_page.h"
#include "lab/recording/go_on.h"
#include "share/link_lab.h"

#include <algorithm>

namespace halab::app {

namespace links_offers_detail {

using lab::journal::Place;

QString momentText(const Playhead& playhead)
{
    return Links::tr("This moment of the run, %1").arg(labTime(playhead.moment(), playhead.start()));
}

QString realTimeText() { return Links::tr("This run is not simulated, so a link cannot repeat its moments."); }

void addSteps(LinkOffers& offers, const lab::RecordedLab& lab, std::uint64_t seed, const lab::Exercise& exercise,
    const lab::GuideView* guide)
{
    for (std::size_t i = 0; i < exercise.steps.size(); ++i) {
        const auto& step = exercise.steps[i];
        const auto& title = guide && i < guide->steps.size() ? guide->steps[i].title : exercise.shown(step.title);
        offers.drafts.emplace_back(
            Links::tr("Step %1: %2").arg(i + 1).arg(shownLine(title)), links::stepDraft(lab, seed, step.id));
    }
}

} // namespace links_offers_detail

void Links::copy()
{
    const auto finding = [](links::Link draft) {
        auto title = tr("The finding: %1").arg(shownLine(draft.finding.headline));
        return LinkOffers{.drafts = {{std::move(title), std::move(draft)}}};
    };
    if (shown() == &m_finding)
        return offer(finding(m_finding.link));
    if (m_drill.isShown()) {
        const auto& news = m_drill.page()->news();
        const auto chosen = m_drill.page()->chosenFinding();
        if (!chosen || !news.scenario)
            return tell(m_pages.window(), tr("Choose a finding first."));
        return offer(finding(links::findingDraft(*news.scenario, news.drilled.report.findings[*chosen])));
    }
    if (m_pages.currentWidget() == m_runs.page())
        return offerRecording();
    if (!m_pages.isInLab() || !m_controller.isOpen() || !m_controller.snapshot())
        return tell(m_pages.window(), tr("Open an exercise, a cluster or a recording first."));
    offerLab();
}

void Links::offerLab()
{
    using namespace links_offers_detail;
    const auto snapshot = m_controller.snapshot();
    const auto lab = links::labIn(m_controller.options().labFolder, snapshot->timing);
    const auto exercise = lab.and_then(lab::exerciseOf);
    if (!exercise)
        return tell(m_pages.window(), shownText(exercise.error().toString()));
    LinkOffers offers{.drafts = {}, .lack = m_controller.isSimulated() ? QString() : realTimeText()};
    addSteps(offers, *lab, snapshot->seed, *exercise, &snapshot->guide);
    offers.chosen = snapshot->guide.finished ? int(offers.drafts.size()) - 1 : std::max(0, snapshot->guide.currentStep);
    const auto& playhead = m_pages.lab()->rewind()->playhead();
    const auto past = playhead.isLive() ? std::nullopt : std::optional(playhead.moment() - playhead.start());
    m_controller.journal(this, [=, this, moment = momentText(playhead)](const auto& journal, const Place& now) mutable {
        if (m_controller.isSimulated()) {
            offers.drafts.emplace(
                offers.drafts.begin(), moment, links::momentDraft(*lab, journal, past ? Place::endOf(*past) : now));
            offers.chosen = past ? 0 : offers.chosen + 1;
        }
        if (!lab->isCluster)
            return offer(offers);
        m_pages.lab()->inspector()->configuration()->send(); // include unapplied edits, as saving a cluster does
        m_controller.labFiles(this, [=, this](const links::Files& files) mutable {
            offers.drafts.emplace_back(tr("This cluster with its files and flags, from its start"),
                links::clusterDraft(lab->id, files, snapshot->seed));
            offers.chosen = past && offers.drafts.size() > 1 ? 0 : int(offers.drafts.size()) - 1;
            offer(offers);
        });
    });
}

void Links::offerRecording()
{
    using namespace links_offers_detail;
    const auto& recording = *m_runs.page()->recording();
    const auto& lab = recording.lab;
    const auto& playhead = m_runs.page()->panes()->rewind()->playhead();
    LinkOffers offers;
    if (const auto journal = lab::journalOf(recording))
        offers.drafts.emplace_back(momentText(playhead),
            links::momentDraft(lab, *journal, Place::endOf(playhead.moment() - playhead.start())));
    else
        offers.lack = lab.runtime != "simulated"
            ? realTimeText()
            : tr("This recording has no actions, so a link cannot repeat its moments.");
    if (const auto exercise = lab::exerciseOf(lab); exercise && !exercise->isCluster())
        addSteps(offers, lab, lab.seed, *exercise, nullptr);
    else
        offers.drafts.emplace_back(
            tr("The cluster as the recording began"), links::clusterDraft(lab.id, lab.files, lab.seed));
    offer(offers);
}

void Links::offer(LinkOffers offers)
{
    auto* dialog = new LinkDialog(std::move(offers), m_labsFolder, m_pages.window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->open();
}

} // namespace halab::app
