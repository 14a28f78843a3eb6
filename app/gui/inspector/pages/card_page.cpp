#include "gui/inspector/pages/card_page.h"

#include "base/json.h"
#include "common/cards/answer_cards.h"
#include "gui/kit/widgets/card_list.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/session/lab_access.h"
#include "gui/session/read_only.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QVBoxLayout>

#include <utility>

namespace halab::app {

namespace {

/// Error responses are truncated to this length, since they may be entire web pages.
constexpr qsizetype errorBodyLengthMax = 200;

QString substituteNodeName(const QString& text, const QString& node)
{
    return text.contains(QStringLiteral("%1")) ? text.arg(node) : text;
}

} // namespace

QString unavailableReason(const InspectionTarget& inspected)
{
    using enum lab::NodeState;
    const auto& node = *inspected.view;
    const auto name = sanitizeLine(node.name);
    if (!readOnlyReason(*inspected.snapshot).isEmpty()) // A watched external server cannot be started from here.
        return node.state == Stopped ? ApiCardPage::tr("%1 does not answer.").arg(name) : QString();
    if (node.state == Paused)
        return ApiCardPage::tr("%1 is paused, so it cannot answer. Resume it to see this page.").arg(name);
    const bool isDown = node.state == Stopped || node.state == Killed || node.state == Failed;
    return isDown ? ApiCardPage::tr("%1 is not running, so it cannot answer. Start it to see this page.").arg(name)
                  : QString();
}

CardPage::CardPage(QWidget* parent)
    : InspectorPage(parent)
    , m_column(new QVBoxLayout(this))
    , m_cards(new CardList(tr("Data of the node"), this))
{
    m_column->setContentsMargins(0, 0, 0, 0);
    m_column->setSpacing(0);
    m_column->addWidget(m_cards, 1);
    connect(m_cards, &CardList::triggered, this, &CardPage::onCardAction);
}

void CardPage::showCards(const InspectionTarget& inspected, QList<Card> cards, const QString& emptyText)
{
    if (inspected.past || !readOnlyReason(*inspected.snapshot).isEmpty())
        for (auto& card : cards)
            card.actions.removeIf(
                [](const CardAction& action) { return action.id != u"copy" && !action.id.startsWith(whyAction); });
    if (inspected.snapshot->guide.hasOpenIncident())
        for (auto& card : cards)
            card.actions.removeIf([](const CardAction& action) { return action.id.startsWith(whyAction); });
    m_cards->show(cards, substituteNodeName(emptyText, inspected.node));
}

void CardPage::showMessage(const QString& text) { m_cards->show({}, text); }

void CardPage::onCardAction(const QString& card, const QString& action)
{
    if (action.startsWith(whyAction)) {
        const auto arguments = action.mid(whyAction.size());
        return Q_EMIT storyRequested(
            arguments.section(u'\n', 2), arguments.section(u'\n', 1, 1), arguments.section(u'\n', 0, 0));
    }
    if (action != u"copy")
        return;
    for (const auto& shown : m_cards->cards())
        if (shown.key == card)
            QGuiApplication::clipboard()->setText(shown.code);
}

ApiCardPage::ApiCardPage(
    LabAccess& controller, QByteArray apiPath, ResponseToCards toCards, QString emptyText, QWidget* parent)
    : CardPage(parent)
    , m_controller(controller)
    , m_apiPath(std::move(apiPath))
    , m_toCards(toCards)
    , m_emptyText(std::move(emptyText))
{
}

void ApiCardPage::open(const InspectionTarget& inspected)
{
    m_node = inspected.node;
    ++m_generation;
    showMessage(tr("Asking %1…").arg(inspected.node));
}

void ApiCardPage::show(const InspectionTarget& inspected)
{
    if (inspected.past)
        return showPast(inspected);
    if (const auto reason = unavailableReason(inspected); !reason.isEmpty()) {
        ++m_generation; // Drop late responses to earlier requests.
        return showMessage(reason);
    }
    m_controller.request(inspected.node, "GET", m_apiPath, {}, this,
        [this, inspected, generation = m_generation](const LabAccess::Answer& response) {
            if (generation != m_generation)
                return;
            const auto json = json::parse(response.body.toStdString());
            if (response.status == 200 && json)
                showCards(inspected, m_toCards(*json, *inspected.snapshot), m_emptyText);
            else
                showMessage(
                    tr("%1 does not answer: %2")
                        .arg(inspected.node, sanitizeText(QString::fromUtf8(response.body).left(errorBodyLengthMax))));
        });
}

void ApiCardPage::showPast(const InspectionTarget& inspected)
{
    ++m_generation;
    const auto body = inspected.past->response(inspected.node, m_apiPath);
    const auto json = body ? json::parse(body->toStdString()) : json::Value();
    if (body && json)
        showCards(inspected, m_toCards(*json, *inspected.snapshot), m_emptyText);
    else
        showMessage(tr("This page of %1 was not recorded at that time.").arg(inspected.node));
}

TraceCardPage::TraceCardPage(CardBuilder cards, QString emptyText, QWidget* parent)
    : CardPage(parent)
    , m_toCards(cards)
    , m_emptyText(std::move(emptyText))
{
}

void TraceCardPage::show(const InspectionTarget& inspected) { showCards(inspected, m_toCards(inspected), m_emptyText); }

} // namespace halab::app
