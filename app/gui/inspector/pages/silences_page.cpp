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
    m_tools->refuse(what.past ? tr("Go back to live first") : whyMute(what)); // the page says it, too
    if (const auto why = whyReadOnly(*what.snapshot); !why.isEmpty())
        m_tools->refuseChanges(why);
    AnswerPage::show(what);
}

/// The next lab has nodes of the same names.
void SilencesPage::clear() { m_tools->setNode({}); }

void SilencesPage::trigger(const QString& card, const QString& action)
{
    if (action != u"expire")
        return AnswerPage::trigger(card, action);
    Q_EMIT emptied(); // the button goes with its silence; the next one is not meant
    controller().request(
        node(), "DELETE", "/api/v2/silence/" + card.toUtf8(), {}, this, [this](const LabAccess::Answer& answer) {
            if (answer.status != 200)
                Q_EMIT controller().refused(
                    tr("The silence could not be expired: %1").arg(QString::fromUtf8(answer.body)));
            Q_EMIT changed();
        });
}

} // namespace halab::app
