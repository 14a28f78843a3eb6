#include "topology/topology_accessible.h"

#include "topology/topology_view.h"
#include "widgets/accessible_list.h"
#include "widgets/shown_text.h"

namespace halab::app {

namespace {

/// A card of the picture; after the cards, its zones and machines.
class PictureNode : public AccessibleItem<TopologyView>, public QAccessibleActionInterface {
public:
    using AccessibleItem::AccessibleItem;

    static int countIn(const TopologyView& view) { return int(view.plan().nodes.size() + view.plan().frames.size()); }

    bool isValid() const override { return place() < countIn(*view()); }

    QAccessible::State state() const override
    {
        auto state = AccessibleItem::state();
        const auto focus = view()->focus();
        const auto* node = card();
        state.selected = node ? focus.selected == node->name : isValid() && focus.frame == frame();
        return state;
    }

    QString text(QAccessible::Text kind) const override
    {
        const auto* node = card();
        const auto* around = frame();
        const auto* job = node ? view()->plan().jobOf(node->name) : nullptr;
        if (kind == QAccessible::Name && node)
            return shownLine(job ? job->title : node->name);
        if (kind == QAccessible::Description && node)
            return view()->descriptionOf(*node);
        if (kind == QAccessible::Name && around)
            return shownLine(titleOf(*around));
        if (kind == QAccessible::Description && around && !around->zone.empty())
            return shownLine(lab::picture::titleOf({.name = around->zone, .isZone = true}));
        return {};
    }

    QRect rect() const override
    {
        if (!isValid())
            return {};
        const auto* node = card();
        const auto box = node ? view()->cardOf(QString::fromStdString(node->name)) : view()->titleOf(framePlace());
        return {view()->mapToGlobal(box.toRect().topLeft()), box.toRect().size()};
    }

    void* interface_cast(QAccessible::InterfaceType type) override
    {
        return type == QAccessible::ActionInterface ? static_cast<QAccessibleActionInterface*>(this) : nullptr;
    }

    QStringList actionNames() const override { return {pressAction(), showMenuAction()}; }
    QStringList keyBindingsForAction(const QString& /*action*/) const override { return {}; }
    void doAction(const QString& action) override
    {
        if (card() && (action == showMenuAction() || view()->plan().jobOf(card()->name)))
            view()->chooseOnCard(card()->name, rect().center(), action == showMenuAction());
        else if (card())
            Q_EMIT view()->nodeSelected(QString::fromStdString(card()->name));
        else if (frame())
            view()->chooseFrame(*frame(), rect().center());
    }

private:
    const lab::NodeView* card() const
    {
        const auto& cards = view()->plan().nodes;
        return std::size_t(place()) < cards.size() ? &cards[std::size_t(place())] : nullptr;
    }
    std::size_t framePlace() const { return std::size_t(place()) - view()->plan().nodes.size(); }
    const lab::picture::Frame* frame() const
    {
        return isValid() && !card() ? &view()->plan().frames[framePlace()] : nullptr;
    }
};

} // namespace

void installTopologyAccessible() { AccessibleList<TopologyView, PictureNode>::install(); }

} // namespace halab::app
