#include "gui/inspector/panel/node_verbs.h"

#include "base/words.h"
#include "cluster/nodes/faults.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/flow_layout.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/small_pieces.h"

#include <QPushButton>

#include <algorithm>
#include <utility>

namespace halab::app {

Symbol faultSymbol(std::string_view fault)
{
    using Look = lab::Fault::Look;
    switch (lab::faultNamed(fault)->look) {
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
    case Look::Mend:
        return Symbol::Check;
    case Look::Slow:
        break;
    }
    return Symbol::Hourglass;
}

VerbBar::VerbBar(QWidget* parent)
    : QWidget(parent)
{
    constexpr int gap = 6;
    new FlowLayout(this, gap, gap); // Wraps if the labels are long.
    addSlot("stop", "start");
    addSlot("kill", {});
    addSlot("pause", "resume");
    addSlot("restart", {});
    m_menu = makeIconButton(this, "nodeMenu", tr("All actions for this node"), QStringLiteral("M"));
    layout()->addWidget(m_menu);
    connect(m_menu, &QToolButton::clicked, this,
        [this] { Q_EMIT menuWanted(m_menu->mapToGlobal(QPoint(0, m_menu->height()))); });
    connect(&Theme::instance(), &Theme::changed, this, &VerbBar::applyTheme);
    applyTheme();
}

void VerbBar::addSlot(std::string_view usual, std::string_view instead)
{
    auto* button = new QPushButton(this);
    const auto index = m_slots.size();
    m_slots.append({.button = button,
        .usual = lab::faultNamed(usual),
        .instead = instead.empty() ? nullptr : lab::faultNamed(instead),
        .now = nullptr});
    connect(
        button, &QPushButton::clicked, this, [this, index] { Q_EMIT chosen(std::string(m_slots[index].now->word)); });
    fill(m_slots.back(), m_slots.back().usual);
    layout()->addWidget(button);
}

void VerbBar::fill(Slot& slot, const lab::Fault* fault)
{
    if (std::exchange(slot.now, fault) == fault)
        return;
    slot.button->setText(shownName(shownText(Words::tr(fault->label.data()))));
    slot.button->setObjectName(QStringLiteral("verb:") + shownText(fault->label));
}

void VerbBar::show(const QString& node, lab::NodeState state)
{
    if (node == m_node && state == m_state)
        return;
    m_node = node;
    m_state = state;
    arrange();
}

void VerbBar::setPast(bool isPast)
{
    if (std::exchange(m_isPast, isPast) != isPast)
        arrange();
}

/// Moves the focus to the menu button if the focused button changes its action, so that a second key press cannot
/// trigger that by accident.
void VerbBar::arrange()
{
    for (auto& slot : m_slots) {
        const bool isInstead = slot.instead && slot.instead->possible(m_state);
        const auto* fault = isInstead ? slot.instead : slot.usual;
        const bool isPossible = !m_isPast && fault->possible(m_state);
        if (window()->focusWidget() == slot.button && (fault != slot.now || !isPossible))
            m_menu->setFocus(Qt::OtherFocusReason);
        fill(slot, fault);
        slot.button->setEnabled(isPossible);
        slot.button->setAccessibleName(QStringLiteral("%1 %2").arg(shownText(Words::tr(fault->label.data())), m_node));
        slot.button->setToolTip(m_isPast ? tr("Go back to live first") : shownText(Words::tr(fault->about.data())));
    }
}

/// Makes each button wide enough for both of its labels, so that its neighbours don't move.
void VerbBar::fitWidths()
{
    for (const auto& slot : m_slots) {
        const auto text = slot.button->text();
        slot.button->setMinimumWidth(0);
        int width = slot.button->sizeHint().width();
        for (const auto* fault : {slot.usual, slot.instead}) {
            if (!fault)
                continue;
            slot.button->setText(shownName(shownText(Words::tr(fault->label.data()))));
            width = std::max(width, slot.button->sizeHint().width());
        }
        slot.button->setText(text);
        slot.button->setMinimumWidth(width);
    }
}

void VerbBar::applyTheme()
{
    m_menu->setIcon(symbolIcon(Symbol::More, Theme::instance().colors().text));
    fitWidths();
}

} // namespace halab::app
