#include "gui/inspector/panel/node_action_bar.h"

#include "base/i18n.h"
#include "cluster/nodes/faults.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/display_text.h"
#include "gui/kit/widgets/flow_layout.h"
#include "gui/kit/widgets/widget_factories.h"

#include <QPushButton>

#include <algorithm>
#include <utility>

namespace halab::app {

static constexpr int actionButtonGap = 4;

Symbol faultSymbol(std::string_view fault)
{
    using Look = lab::FaultDefinition::Icon;
    switch (lab::faultNamed(fault)->icon) {
    case Look::Start:
        return Symbol::Play;
    case Look::Stop:
        return Symbol::Stop;
    case Look::Pause:
        return Symbol::Pause;
    case Look::Kill:
        return Symbol::Cross;
    case Look::Restart:
        return Symbol::Reset;
    case Look::Reload:
        return Symbol::Reload;
    case Look::Wipe:
        return Symbol::Wipe;
    case Look::Clock:
        return Symbol::Clock;
    case Look::Cut:
        return Symbol::TornLink;
    case Look::Repair:
        return Symbol::Check;
    case Look::Slow:
        break;
    }
    return Symbol::Hourglass;
}

NodeActionBar::NodeActionBar(QWidget* parent)
    : QWidget(parent)
    , m_inspectButton(new QPushButton(tr("Inspect"), this))
{
    new FlowLayout(this, actionButtonGap, actionButtonGap); // Wraps if the labels are long.
    addSlot("stop", "start");
    addSlot("kill", {});
    addSlot("pause", "resume");
    addSlot("restart", {});
    m_inspectButton->setObjectName(QStringLiteral("inspect"));
    layout()->addWidget(m_inspectButton);
    connect(m_inspectButton, &QPushButton::clicked, this, &NodeActionBar::inspectRequested);
    m_menuButton = makeIconButton(this, "moreActions", tr("All actions for this node"), QStringLiteral("M"));
    layout()->addWidget(m_menuButton);
    connect(m_menuButton, &QToolButton::clicked, this,
        [this] { Q_EMIT menuRequested(m_menuButton->mapToGlobal(QPoint(0, m_menuButton->height()))); });
    connect(&Theme::instance(), &Theme::changed, this, &NodeActionBar::applyTheme);
    applyTheme();
}

void NodeActionBar::addSlot(std::string_view primary, std::string_view alternative)
{
    auto* button = new QPushButton(this);
    const auto index = m_slots.size();
    m_slots.append({.button = button,
        .primary = lab::faultNamed(primary),
        .alternative = alternative.empty() ? nullptr : lab::faultNamed(alternative),
        .current = nullptr});
    connect(button, &QPushButton::clicked, this,
        [this, index] { Q_EMIT actionTriggered(std::string(m_slots[index].current->keyword)); });
    assignAction(m_slots.back(), m_slots.back().primary);
    layout()->addWidget(button);
}

void NodeActionBar::assignAction(ActionSlot& slot, const lab::FaultDefinition* fault)
{
    if (std::exchange(slot.current, fault) == fault)
        return;
    slot.button->setText(sanitizeLabel(sanitizeText(I18n::tr(fault->label.data()))));
    slot.button->setObjectName(QStringLiteral("verb:") + sanitizeText(fault->label));
}

void NodeActionBar::showNode(const QString& node, lab::NodeState state, bool isPod)
{
    const auto* restart = lab::faultNamed(isPod ? "pod.delete" : "restart");
    if (std::exchange(m_slots.last().primary, restart) == restart && node == m_node && state == m_state)
        return;
    m_node = node;
    m_state = state;
    updateButtons();
}

void NodeActionBar::setInspectVisible(bool isVisible) { m_inspectButton->setVisible(isVisible); }

int NodeActionBar::singleRowWidth() const
{
    int width = 1 - actionButtonGap;
    for (int i = 0; i < layout()->count(); ++i)
        if (const auto* item = layout()->itemAt(i); !item->isEmpty())
            width += item->sizeHint().width() + actionButtonGap;
    return width;
}

void NodeActionBar::setRules(const lab::MoveRules& rules)
{
    if (std::exchange(m_rules, rules) != rules)
        updateButtons();
}

void NodeActionBar::setPast(bool isPast)
{
    if (std::exchange(m_isPast, isPast) != isPast)
        updateButtons();
}

/// Updates each button's action for the node's state. If the focused button changes its action or is disabled, the
/// focus moves to the menu button, so that a second key press cannot trigger another action by accident.
void NodeActionBar::updateButtons()
{
    for (auto& slot : m_slots) {
        const bool usesAlternative = slot.alternative && slot.alternative->isPossibleIn(m_state);
        const auto* fault = usesAlternative ? slot.alternative : slot.primary;
        const bool isAllowed =
            m_rules.allows({.fault = std::string(fault->keyword), .node = m_node.toStdString(), .otherNode = {}});
        const bool isPossible = !m_isPast && isAllowed && fault->isPossibleIn(m_state);
        if (window()->focusWidget() == slot.button && (fault != slot.current || !isPossible))
            m_menuButton->setFocus(Qt::OtherFocusReason);
        assignAction(slot, fault);
        slot.button->setEnabled(isPossible);
        slot.button->setAccessibleName(
            QStringLiteral("%1 %2").arg(sanitizeText(I18n::tr(fault->label.data())), m_node));
        slot.button->setToolTip(m_isPast ? tr("Go back to live first")
                : !isAllowed             ? tr("This challenge does not allow that.")
                                         : sanitizeText(I18n::tr(fault->tooltip.data())));
    }
}

/// Makes each button wide enough for both of its labels, so that its neighbours don't move.
void NodeActionBar::updateButtonWidths()
{
    for (const auto& slot : m_slots) {
        const auto text = slot.button->text();
        slot.button->setMinimumWidth(0);
        int width = slot.button->sizeHint().width();
        for (const auto* fault : {slot.primary, slot.alternative}) {
            if (!fault)
                continue;
            slot.button->setText(sanitizeLabel(sanitizeText(I18n::tr(fault->label.data()))));
            width = std::max(width, slot.button->sizeHint().width());
        }
        slot.button->setText(text);
        slot.button->setMinimumWidth(width);
    }
}

void NodeActionBar::applyTheme()
{
    m_menuButton->setIcon(symbolIcon(Symbol::More, Theme::instance().colors().text));
    updateButtonWidths();
}

} // namespace halab::app
