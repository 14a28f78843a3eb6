#include "gui/inspector/pages/card_page.h"

#include "base/json.h"
#include "gui/inspector/pages/answer_cards.h"
#include "gui/kit/widgets/card_list.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/session/lab_access.h"
#include "gui/session/read_only.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QVBoxLayout>

#include <utility>

namespace halab::app {

namespace {

/// Error responses are truncated to this length, since they may be entire web pages.
constexpr qsizetype refusalShown = 200;

QString naming(const QString& text, const QString& node)
{
    return text.contains(QStringLiteral("%1")) ? text.arg(node) : text;
}

} // namespace

QString whyMute(const Inspected& what)
{
    using enum lab::NodeState;
    const auto& node = *what.view;
    const auto name = shownLine(node.name);
    if (!whyReadOnly(*what.snapshot).isEmpty()) // A watched external server cannot be started from here.
        return node.state == Stopped ? AnswerPage::tr("%1 does not answer.").arg(name) : QString();
    if (node.state == Paused)
        return AnswerPage::tr("%1 is paused, so it cannot answer. Resume it to see this page.").arg(name);
    const bool isDown = node.state == Stopped || node.state == Killed || node.state == Failed;
    return isDown ? AnswerPage::tr("%1 is not running, so it cannot answer. Start it to see this page.").arg(name)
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
    connect(m_cards, &CardList::triggered, this, &CardPage::trigger);
}

void CardPage::showCards(const Inspected& what, QList<Card> cards, const QString& nothing)
{
    if (what.past || !whyReadOnly(*what.snapshot).isEmpty())
        for (auto& card : cards)
            card.actions.removeIf(
                [](const CardAction& action) { return action.id != u"copy" && !action.id.startsWith(whyAction); });
    m_cards->show(cards, naming(nothing, what.node));
}

void CardPage::say(const QString& text) { m_cards->show({}, text); }

void CardPage::trigger(const QString& card, const QString& action)
{
    if (action.startsWith(whyAction)) {
        const auto asked = action.mid(whyAction.size());
        return Q_EMIT storyWanted(asked.section(u'\n', 2), asked.section(u'\n', 1, 1), asked.section(u'\n', 0, 0));
    }
    if (action != u"copy")
        return;
    for (const auto& shown : m_cards->cards())
        if (shown.key == card)
            QGuiApplication::clipboard()->setText(shown.code);
}

AnswerPage::AnswerPage(LabAccess& controller, QByteArray target, ToCards toCards, QString nothing, QWidget* parent)
    : CardPage(parent)
    , m_controller(controller)
    , m_target(std::move(target))
    , m_toCards(toCards)
    , m_nothing(std::move(nothing))
{
}

void AnswerPage::open(const Inspected& what)
{
    m_node = what.node;
    ++m_view;
    say(tr("Asking %1…").arg(what.node));
}

void AnswerPage::show(const Inspected& what)
{
    if (what.past)
        return showPast(what);
    if (const auto why = whyMute(what); !why.isEmpty()) {
        ++m_view; // Drop late responses to earlier requests.
        return say(why);
    }
    m_controller.request(
        what.node, "GET", m_target, {}, this, [this, what, asked = m_view](const LabAccess::Answer& answer) {
            if (asked != m_view)
                return;
            const auto json = json::parse(answer.body.toStdString());
            if (answer.status == 200 && json)
                showCards(what, m_toCards(*json, *what.snapshot), m_nothing);
            else
                say(tr("%1 does not answer: %2")
                        .arg(what.node, shownText(QString::fromUtf8(answer.body).left(refusalShown))));
        });
}

void AnswerPage::showPast(const Inspected& what)
{
    ++m_view;
    const auto body = what.past->answer(what.node, m_target);
    const auto json = body ? json::parse(body->toStdString()) : json::Value();
    if (body && json)
        showCards(what, m_toCards(*json, *what.snapshot), m_nothing);
    else
        say(tr("This page of %1 was not recorded at that time.").arg(what.node));
}

TracePage::TracePage(Cards cards, QString nothing, QWidget* parent)
    : CardPage(parent)
    , m_toCards(cards)
    , m_nothing(std::move(nothing))
{
}

void TracePage::show(const Inspected& what) { showCards(what, m_toCards(what), m_nothing); }

} // namespace halab::app
