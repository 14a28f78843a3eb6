#include "gui/shell/incident_controls.h"

#include "common/incident_texts.h"
#include "common/progress/incident_choice.h"
#include "exercise/incident_report.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/learn/course/incident_board_view.h"
#include "gui/learn/guide/evidence_picker.h"
#include "gui/learn/guide/guide_panel.h"
#include "gui/learn/guide/incident_footer.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/lab_page.h"
#include "gui/workspace/panes/lab_panes.h"
#include "gui/workspace/runs/variations.h"

#include <QInputDialog>
#include <QMenu>
#include <QPushButton>

#include <limits>
#include <utility>

namespace halab::app {

IncidentControls::IncidentControls(LabController& controller, LabPage& page)
    : QToolButton(&page)
    , m_controller(controller)
    , m_page(page)
{
    setObjectName(QStringLiteral("anotherIncident"));
    setText(tr("Another incident"));
    setFocusPolicy(Qt::StrongFocus);
    auto* menu = new QMenu(this);
    menu->addAction(tr("A new one"), this, [this] { openIncident(0); });
    menu->addAction(tr("By its number…"), this,
        [this] { askForIncidentNumber(this, [this](std::uint64_t number) { openIncident(number); }); });
    menu->addAction(tr("From the board"), this, &IncidentControls::showBoard);
    connect(this, &QToolButton::clicked, menu, [this, menu] { menu->popup(mapToGlobal(rect().bottomLeft())); });
    connect(page.guide(), &GuidePanel::giveUpRequested, this, [this] {
        askConfirmation(&m_page, tr("Show what happened?"), sanitizeText(giveUpIncidentText()), tr("Show it"),
            [this] { m_controller.skipStep(); });
    });
    auto* footer = page.guide()->incidentFooter();
    footer->enableButtons();
    connect(footer, &IncidentFooter::nextIncidentRequested, this, [this] { openIncident(0); });
    connect(footer, &IncidentFooter::replayRequested, this, [this] { m_page.variations()->playFork(0); });
    connect(footer, &IncidentFooter::boardRequested, this, &IncidentControls::showBoard);
    connect(footer, &IncidentFooter::evidenceRequested, this, &IncidentControls::showPicker);
    clear();
}

void IncidentControls::clear()
{
    m_number = 0;
    m_hasEnded = false;
    removePicker();
    hide();
}

void IncidentControls::showGuide(const lab::GuideView& guide, const QString& labId)
{
    if (!guide.incident)
        return;
    m_labId = labId;
    if (std::exchange(m_number, guide.incident->number) != guide.incident->number)
        m_page.header()->title()->setText(sanitizeLine(guide.title + " · " + incidentTitle(m_number)));
    show();
    updatePicker(*guide.incident->report);
    if (std::exchange(m_hasEnded, guide.finished) || !guide.finished)
        return;
    Q_EMIT ended();
    if (guide.incident->report->outcome == lab::IncidentReport::Outcome::GivenUp)
        m_page.variations()->playFork(0);
}

void IncidentControls::updatePicker(const lab::IncidentReport& report)
{
    if (report.evidencePrompt.empty())
        return removePicker();
    if (m_picker != nullptr)
        return;
    m_picker = new EvidencePicker(report.evidenceLines, m_page.panes());
    connect(m_picker, &EvidencePicker::closeRequested, this, [this] { m_page.showPage(QStringLiteral("picture")); });
    connect(m_picker, &EvidencePicker::lineChosen, this, [this](const QString& line) {
        m_controller.answerQuestion(QLatin1String(lab::Incident::evidenceQuestion), line);
    });
    showPicker();
}

void IncidentControls::showPicker()
{
    m_page.panes()->setCover(m_picker);
    m_page.panes()->showPage(QStringLiteral("picture"));
    m_picker->setFocus(Qt::OtherFocusReason);
}

void IncidentControls::removePicker()
{
    if (m_picker == nullptr)
        return;
    if (!m_picker->isHidden())
        m_page.panes()->setCover(nullptr);
    std::exchange(m_picker, nullptr)->deleteLater();
}

void IncidentControls::showBoard()
{
    if (m_board == nullptr) {
        m_board = new IncidentBoardView(m_page.panes());
        connect(m_board->addButton("boardClose", tr("Back to the servers")), &QPushButton::clicked, this,
            [this] { m_page.showPage(QStringLiteral("picture")); });
        connect(m_board, &IncidentBoardView::tileChosen, this, [this](std::size_t caseIndex) {
            openIncident(drawIncidentNumber(m_controller.options().labFolder, m_labId, caseIndex));
        });
    }
    m_page.variations()->close();
    m_board->showBoard(loadIncidentBoard(m_controller.options().labFolder, m_labId));
    m_page.panes()->setCover(m_board);
    m_page.panes()->showPage(QStringLiteral("picture"));
}

void IncidentControls::openIncident(std::uint64_t number)
{
    auto options = m_controller.options();
    options.resume = {};
    options.seed = number;
    assignIncident(options, m_labId, m_number);
    Q_EMIT openRequested(options);
}

void askForIncidentNumber(QWidget* parent, const std::function<void(std::uint64_t)>& open)
{
    auto* dialog = new QInputDialog(parent->window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(IncidentControls::tr("Another incident"));
    dialog->setLabelText(IncidentControls::tr("Number of the incident"));
    dialog->setIntRange(1, std::numeric_limits<int>::max());
    dialog->setInputMode(QInputDialog::IntInput);
    dialog->setOkButtonText(IncidentControls::tr("Open"));
    dialog->setCancelButtonText(IncidentControls::tr("Cancel"));
    QObject::connect(
        dialog, &QInputDialog::intValueSelected, parent, [open](int number) { open(std::uint64_t(number)); });
    dialog->open();
}

} // namespace halab::app
