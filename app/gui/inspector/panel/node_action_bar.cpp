#include "gui/inspector/panel/node_action_bar.h"

#include "base/i18n.h"
#include "cluster/nodes/faults.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"

#include <QPushButton>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

constexpr int actionButtonGap = 2;

QString labelOfFault(const lab::FaultDefinition& fault) { return sanitizeText(I18n::tr(fault.label.data())); }

} // namespace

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
    addSlot("stop", "start");
    addSlot("kill", {});
    addSlot("pause", "resume");
    addSlot("restart", {});
    m_inspectButton->setObjectName(QStringLiteral("inspect"));
    m_inspectButton->setProperty("kind", "action");
    connect(m_inspectButton, &QPushButton::clicked, this, &NodeActionBar::inspectRequested);
    m_menuButton = makeIconButton(this, "moreActions", tr("All actions for this node"), QStringLiteral("M"));
    m_menuButton->setProperty("kind", "action");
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
        .current = lab::faultNamed(primary)});
    connect(button, &QPushButton::clicked, this,
        [this, index] { Q_EMIT actionTriggered(std::string(m_slots[index].current->keyword)); });
    button->setProperty("kind", "action");
}

void NodeActionBar::showNode(const QString& node, lab::NodeState state, bool isPod)
{
    const auto* restart = lab::faultNamed("restart");
    if (isPod)
        restart = lab::faultNamed(restart->podKeyword);
    if (std::exchange(m_slots.last().primary, restart) == restart && node == m_node && state == m_state)
        return;
    m_node = node;
    m_state = state;
    updateButtons();
}

void NodeActionBar::setInspectVisible(bool isVisible)
{
    m_inspectButton->setVisible(isVisible);
    placeButtons();
}

void NodeActionBar::setMenuVisible(bool isVisible)
{
    if (m_menuButton->isHidden() != isVisible)
        return;
    m_menuButton->setVisible(isVisible);
    placeButtons();
}

void NodeActionBar::setCompact(bool isCompact)
{
    if (std::exchange(m_isCompact, isCompact) != isCompact)
        applyTheme();
}

int NodeActionBar::widthFor(const QString& label) const
{
    const int padding = m_isCompact ? Theme::letter() * 5 / 8 : Theme::letter() * 3 / 2;
    return std::max(QFontMetrics(m_inspectButton->font()).horizontalAdvance(label) + padding, buttonHeight());
}

int NodeActionBar::labelledWidth(const ActionSlot& slot) const
{
    return std::max(
        widthFor(labelOfFault(*slot.primary)), slot.alternative ? widthFor(labelOfFault(*slot.alternative)) : 0);
}

int NodeActionBar::buttonHeight() const { return m_isCompact ? height() : Theme::target(Theme::letter() * 7 / 3); }

int NodeActionBar::menuButtonWidth() const
{
    if (m_menuButton->isHidden())
        return 0;
    return m_isCompact ? Theme::letter() * 3 / 2 : buttonHeight();
}

QSize NodeActionBar::sizeHint() const
{
    int width =
        menuButtonWidth() + (m_inspectButton->isHidden() ? 0 : widthFor(m_inspectButton->text()) + actionButtonGap);
    for (const auto& slot : m_slots)
        width += labelledWidth(slot) + actionButtonGap;
    return {width, buttonHeight()};
}

void NodeActionBar::resizeEvent(QResizeEvent* /*event*/) { placeButtons(); }

void NodeActionBar::placeButtons()
{
    const int side = buttonHeight();
    int excess = sizeHint().width() - width();
    std::vector<int> widths;
    for (const auto& slot : std::as_const(m_slots))
        widths.push_back(labelledWidth(slot));
    const auto labelledWidths = widths;
    constexpr std::size_t kill = 1, pause = 2, restart = 3;
    const auto shrink = [&](std::initializer_list<std::size_t> order, bool areNeeded, int width) {
        for (const auto i : order)
            if (excess > 0 && isNeeded(m_slots[qsizetype(i)]) == areNeeded)
                excess -= std::exchange(widths[i], width) - width;
    };
    for (const bool areNeeded : {false, true}) {
        // Pause is the first to become an icon, because that icon is well known. Kill is hidden instead, because its
        // cross would read as "close".
        shrink({pause, restart}, areNeeded, side);
        shrink({restart, pause, kill}, areNeeded, -actionButtonGap);
    }
    const auto shownCount = int(std::ranges::count_if(widths, [](int width) { return width > 0; }));
    int x = 0;
    const auto place = [&](QWidget* button, int width) {
        button->setGeometry(x, 0, width, side);
        x += width + actionButtonGap;
    };
    for (std::size_t i = 0; i < widths.size(); ++i) {
        const auto& slot = m_slots[qsizetype(i)];
        const bool isLabelled = widths[i] == labelledWidths[i];
        slot.button->setText(isLabelled ? sanitizeLabel(labelOfFault(*slot.current)) : QString());
        slot.button->setIcon(
            isLabelled ? QIcon() : symbolIcon(faultSymbol(slot.current->keyword), Theme::instance().colors().text));
        slot.button->setVisible(widths[i] > 0);
        if (widths[i] > 0)
            place(slot.button, widths[i] + std::max(0, -excess) / shownCount);
    }
    if (!m_inspectButton->isHidden())
        place(m_inspectButton, widthFor(m_inspectButton->text()));
    place(m_menuButton, menuButtonWidth());
}

void NodeActionBar::setNeededFaults(const std::set<std::string>& faults)
{
    if (std::exchange(m_neededFaults, faults) != faults)
        placeButtons();
}

bool NodeActionBar::isNeeded(const ActionSlot& slot) const
{
    return m_neededFaults.contains(std::string(slot.primary->keyword)) ||
        (slot.alternative && m_neededFaults.contains(std::string(slot.alternative->keyword)));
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
/// focus leaves it, so that a second key press cannot trigger another action by accident.
void NodeActionBar::updateButtons()
{
    for (auto& slot : m_slots) {
        const bool usesAlternative = slot.alternative && slot.alternative->isPossibleIn(m_state);
        const auto* fault = usesAlternative ? slot.alternative : slot.primary;
        const bool isAllowed = lab::isAllowedMove(
            m_rules, {.fault = std::string(fault->keyword), .node = m_node.toStdString(), .otherNode = {}});
        const bool isPossible = !m_isPast && isAllowed && fault->isPossibleIn(m_state);
        if (window()->focusWidget() == slot.button && (fault != slot.current || !isPossible))
            (m_menuButton->isHidden() ? static_cast<QWidget*>(this) : m_menuButton)->setFocus(Qt::OtherFocusReason);
        slot.current = fault;
        slot.button->setObjectName(QStringLiteral("verb:") + sanitizeText(fault->label));
        slot.button->setEnabled(isPossible);
        slot.button->setAccessibleName(QStringLiteral("%1 %2").arg(labelOfFault(*fault), m_node));
        slot.button->setToolTip(m_isPast ? tr("Go back to live first")
                : !isAllowed             ? tr("This challenge does not allow that.")
                                         : sanitizeText(I18n::tr(fault->tooltip.data())));
    }
    placeButtons();
}

void NodeActionBar::applyTheme()
{
    m_menuButton->setIcon(symbolIcon(Symbol::More, Theme::instance().colors().text));
    for (auto* button : findChildren<QPushButton*>())
        button->setFont(Theme::font(m_isCompact ? 0.88 : 1, QFont::DemiBold));
    placeButtons();
}

} // namespace halab::app
