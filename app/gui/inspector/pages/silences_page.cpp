#include "gui/inspector/pages/silences_page.h"

#include "gui/inspector/pages/answer_cards.h"
#include "gui/inspector/pages/silence_tools.h"
#include "gui/session/lab_access.h"
#include "gui/session/read_only.h"

#include <QVBoxLayout>

namespace halab::app {

SilencesPage::SilencesPage(LabAccess& controller, QWidget* parent)
    : AnswerPage(controller, "/api/v2/silences", silenceCards, tr("%1 has no silences."), parent)
    , m_tools(new SilenceTools(controller, this))
{
    m_tools->setContentsMargins(16, 10, 16, 0);
    column()->insertWidget(0, m_tools);
    connect(m_tools, &SilenceTools::changed, this, &SilencesPage::changed);
}

void SilencesPage::open(const Inspected& what)
{
    AnswerPage::open(what);
    m_tools->setNode(what.node);
}

void SilencesPage::show(const Inspected& what)
{
    m_tools->refuse(what.past ? tr("Go back to live first") : whyMute(what));
    if (const auto why = whyReadOnly(*what.snapshot); !why.isEmpty())
        m_tools->refuseChanges(why);
    AnswerPage::show(what);
}

/// Resets the node, so that its status does not carry over to a node with the same name in the next lab.
void SilencesPage::clear() { m_tools->setNode({}); }

void SilencesPage::trigger(const QString& card, const QString& action)
{
    if (action != u"expire")
        return AnswerPage::trigger(card, action);
    Q_EMIT emptied(); // The button is about to disappear; keep the focus off the next silence's button.
    controller().request(
        node(), "DELETE", "/api/v2/silence/" + card.toUtf8(), {}, this, [this](const LabAccess::Answer& answer) {
            if (answer.status != 200)
                Q_EMIT controller().refused(
                    tr("The silence could not be expired: %1").arg(QString::fromUtf8(answer.body)));
            Q_EMIT changed();
        });
}

} // namespace halab::app
