#include "gui/operate/verdict/verdict_view.h"

#include "base/text.h"
#include "explain/teaching_exercise.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/flow_layout.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/operate/verdict/verdict_rows.h"

#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace halab::app {

VerdictView::VerdictView(QWidget* parent)
    : QWidget(parent)
    , m_sentence(new WrapLabel(this))
    , m_caveats(makePlainLabel({}, "muted", this))
    , m_scope(makePlainLabel({}, "muted", this))
    , m_rows(new VerdictRows(this))
    , m_column(new QVBoxLayout(this))
{
    m_sentence->setObjectName(QStringLiteral("verdictSentence"));
    m_caveats->setObjectName(QStringLiteral("verdictCaveats"));
    m_scope->setObjectName(QStringLiteral("verdictScope"));
    m_column->setContentsMargins(0, 8, 0, 0);
    m_column->setSpacing(6);
    for (QWidget* widget : std::initializer_list<QWidget*>{m_sentence, m_rows, m_caveats, m_scope})
        m_column->addWidget(widget);
    const auto applyFont = [this] { m_sentence->setFont(Theme::font(1.3, QFont::DemiBold)); };
    connect(&Theme::instance(), &Theme::changed, this, applyFont);
    applyFont();
    setVerdict({});
}

void VerdictView::setVerdict(const drill::ClusterVerdict& verdict, const QList<Actions>& actions)
{
    m_sentence->setText(addBreakHints(sanitizeText(verdict.sentence)));
    setLook(m_sentence, "role", roleOfTone(verdict.tone));
    QList<Card> cards;
    for (const drill::VerdictProblem& problem : verdict.problems)
        cards << Card{.tone = problem.tone,
            .title = sanitizeText(problem.title),
            .cause = problem.causeId.empty()
                ? tr("Looking for the cause…")
                : sanitizeText(trimSpace(problem.cause + " " + explain::formatExerciseReference(problem.causeId))),
            .advice = sanitizeText(problem.advice),
            .actions = actions.value(cards.size())};
    setCards(cards);
    m_rows->setRows(verdict);
    m_caveats->setText(addBreakHints(sanitizeText(joined(verdict.caveats, "\n"))));
    m_caveats->setVisible(!verdict.caveats.empty());
    m_scope->setText(sanitizeText(verdict.scope));
    m_scope->setVisible(!verdict.scope.empty());
}

void VerdictView::setCards(const QList<Card>& cards)
{
    // The cards that are unchanged stay, and so does the keyboard focus in them.
    const auto unchanged = std::ranges::mismatch(cards, m_cards).in1 - cards.begin();
    while (m_cardWidgets.size() > unchanged) {
        QWidget* widget = m_cardWidgets.takeLast();
        widget->hide();
        widget->deleteLater(); // One of its buttons may be the sender.
    }
    m_cards = cards;
    while (m_cardWidgets.size() < cards.size()) {
        m_cardWidgets << makeCard(cards[m_cardWidgets.size()], std::size_t(m_cardWidgets.size()));
        m_column->insertWidget(m_column->indexOf(m_rows), m_cardWidgets.back());
    }
}

QWidget* VerdictView::makeCard(const Card& card, std::size_t problem)
{
    auto* frame = new QFrame(this);
    frame->setProperty("card", card.tone == drill::VerdictTone::Error ? "alert" : "warning");
    auto* column = new QVBoxLayout(frame);
    column->setContentsMargins(12, 10, 12, 10);
    column->setSpacing(4);
    const auto addText = [&](const QString& text, const char* role) {
        column->addWidget(makePlainLabel(addBreakHints(text), role, frame));
    };
    addText(card.title, "title");
    addText(card.cause, "");
    if (!card.actions.fix.isEmpty())
        addText(tr("Fix: %1").arg(card.actions.fix), "");
    else if (!card.advice.isEmpty())
        addText(card.advice, "");
    if (card.actions == Actions())
        return frame;
    auto* buttons = new QWidget(frame);
    auto* row = new FlowLayout(buttons, 6, 6);
    column->addWidget(buttons);
    const auto addButton = [&](const char* name, const QString& text, void (VerdictView::*signal)(std::size_t)) {
        auto* button = new QPushButton(sanitizeLabel(text), buttons);
        button->setObjectName(QString::fromLatin1(name));
        button->setAccessibleDescription(card.title + u' ' + card.cause);
        connect(button, &QPushButton::clicked, this, [this, signal, problem] { (this->*signal)(problem); });
        row->addWidget(button);
        return button;
    };
    if (!card.actions.fix.isEmpty())
        addButton("fixProblem", tr("Fix it"), &VerdictView::fixRequested)->setProperty("kind", "primary");
    if (card.actions.canWatch)
        addButton("watchProblem", tr("Watch it"), &VerdictView::watchRequested);
    if (card.actions.canShowLine)
        addButton("showProblemLine", tr("Show the line"), &VerdictView::lineRequested);
    return frame;
}

} // namespace halab::app
