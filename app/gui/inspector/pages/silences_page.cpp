#include "gui/inspector/pages/silences_page.h"

#include "cluster/nodes/faults.h"
#include "common/cards/answer_cards.h"
#include "gui/inspector/pages/silence_tools.h"
#include "gui/session/lab_access.h"
#include "gui/session/read_only.h"

#include <QVBoxLayout>

namespace halab::app {

void expireSilence(
    LabAccess& lab, const QString& node, const QString& id, QObject* context, const std::function<void()>& done)
{
    const auto onResponse = [&lab, done](const LabAccess::Answer& response) {
        if (response.status != 200)
            Q_EMIT lab.refused(
                SilencesPage::tr("The silence could not be expired: %1").arg(QString::fromUtf8(response.body)));
        if (done)
            done();
    };
    lab.request(node, "DELETE", "/api/v2/silence/" + id.toUtf8(), {}, context, onResponse);
}

SilencesPage::SilencesPage(LabAccess& controller, QWidget* parent)
    : ApiCardPage(controller, "/api/v2/silences", silenceCards, tr("%1 has no silences."), parent)
    , m_tools(new SilenceTools(controller, this))
{
    m_tools->setContentsMargins(16, 4, 16, 0);
    column()->insertWidget(0, m_tools);
    connect(m_tools, &SilenceTools::silencesChanged, this, &SilencesPage::changed);
}

void SilencesPage::open(const InspectionTarget& inspected)
{
    ApiCardPage::open(inspected);
    m_tools->setNode(inspected.node);
}

void SilencesPage::show(const InspectionTarget& inspected)
{
    m_tools->setDisabledReason(inspected.past ? tr("Go back to live first") : unavailableReason(inspected));
    if (const auto reason = readOnlyReason(*inspected.snapshot); !reason.isEmpty())
        m_tools->disableChanges(reason);
    else if (!lab::isAllowedMove(inspected.snapshot->guide.moveRules(),
                 {.fault = "silence", .node = inspected.node.toStdString(), .otherNode = {}}))
        m_tools->disableChanges(tr("This challenge does not allow that."));
    ApiCardPage::show(inspected);
}

/// Clears the node selected in the silence tools, so that their status message does not carry over to a node with the
/// same name in the next lab.
void SilencesPage::clear() { m_tools->setNode({}); }

void SilencesPage::onCardAction(const QString& card, const QString& action)
{
    if (action != u"expire")
        return ApiCardPage::onCardAction(card, action);
    Q_EMIT focusedButtonRemoved(); // The button is about to disappear; keep the focus off the next silence's button.
    expireSilence(controller(), node(), card, this, [this] { Q_EMIT changed(); });
}

} // namespace halab::app
