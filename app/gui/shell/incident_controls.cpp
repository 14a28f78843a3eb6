#include "gui/shell/incident_controls.h"

#include "common/incident_texts.h"
#include "common/progress/incident_choice.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/learn/guide/guide_panel.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/lab_page.h"
#include "gui/workspace/runs/variations.h"

#include <QInputDialog>
#include <QMenu>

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
    menu->addAction(tr("By its number…"), this, &IncidentControls::askForNumber);
    connect(this, &QToolButton::clicked, menu, [this, menu] { menu->popup(mapToGlobal(rect().bottomLeft())); });
    connect(page.guide(), &GuidePanel::giveUpRequested, this, [this] {
        askConfirmation(&m_page, tr("Show what happened?"), sanitizeText(giveUpIncidentText()), tr("Show it"),
            [this] { m_controller.skipStep(); });
    });
    clear();
}

void IncidentControls::clear()
{
    m_number = 0;
    m_hasEnded = false;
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
    if (std::exchange(m_hasEnded, guide.finished) || !guide.finished)
        return;
    Q_EMIT ended();
    m_page.variations()->playFork(0);
}

void IncidentControls::askForNumber()
{
    auto* dialog = new QInputDialog(window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("Another incident"));
    dialog->setLabelText(tr("Number of the incident"));
    dialog->setIntRange(1, std::numeric_limits<int>::max());
    dialog->setInputMode(QInputDialog::IntInput);
    dialog->setOkButtonText(tr("Open"));
    dialog->setCancelButtonText(tr("Cancel"));
    connect(dialog, &QInputDialog::intValueSelected, this, [this](int number) { openIncident(std::uint64_t(number)); });
    dialog->open();
}

void IncidentControls::openIncident(std::uint64_t number)
{
    auto options = m_controller.options();
    options.resume = {};
    options.seed = number;
    assignIncident(options, m_labId, m_number);
    Q_EMIT openRequested(options);
}

} // namespace halab::app
