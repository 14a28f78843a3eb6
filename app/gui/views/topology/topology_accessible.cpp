#include "gui/views/topology/topology_accessible.h"

#include "gui/kit/widgets/accessibility/accessible_list.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/views/topology/topology_view.h"

namespace halab::app {

namespace {

/// The accessible interface of one element of the topology view. Cards come first, then zones and machines, then links.
class AccessibleTopologyItem : public AccessibleItem<TopologyView>, public QAccessibleActionInterface {
public:
    using AccessibleItem::AccessibleItem;

    /// Screen readers get no link entries if the lab has more links than this. The L key still cycles through the links
    /// of the selected node.
    static constexpr std::size_t linksMax = 60;

    static int countIn(const TopologyView& view)
    {
        const auto links = view.snapshot() ? view.snapshot()->links.size() : 0;
        return int(view.plan().nodes.size() + view.plan().frames.size() + (links > linksMax ? 0 : links));
    }

    bool isValid() const override { return itemIndex() < countIn(*view()); }

    QAccessible::State state() const override
    {
        auto state = AccessibleItem::state();
        const auto focus = view()->focus();
        const auto* node = card();
        const auto keyOf = [](const lab::LinkView& linkView) {
            return std::tie(linkView.from, linkView.to, linkView.layer);
        };
        if (const auto* line = link())
            state.selected = view()->selectedLink() && keyOf(*view()->selectedLink()) == keyOf(*line);
        else
            state.selected = node ? focus.selected == node->name : isValid() && focus.highlightedFrame == frame();
        return state;
    }

    QString text(QAccessible::Text kind) const override
    {
        const auto* node = card();
        const auto* ownFrame = frame();
        const auto* job = node ? view()->plan().jobOf(node->name) : nullptr;
        if (kind == QAccessible::Name && node)
            return sanitizeLine(job ? job->title : node->name);
        if (kind == QAccessible::Description && node)
            return view()->descriptionOf(*node);
        if (kind == QAccessible::Name && ownFrame)
            return sanitizeLine(titleOf(*ownFrame));
        if (kind == QAccessible::Description && ownFrame && !ownFrame->zone.empty())
            return sanitizeLine(lab::picture::titleOf({.name = ownFrame->zone, .isZone = true}));
        return kind == QAccessible::Name && link() ? TopologyView::linkText(*link()) : QString();
    }

    QRect rect() const override
    {
        if (!isValid())
            return {};
        const auto box = boxInView().toRect();
        return {view()->mapToGlobal(box.topLeft()), box.size()};
    }

    void* interface_cast(QAccessible::InterfaceType type) override
    {
        return type == QAccessible::ActionInterface ? static_cast<QAccessibleActionInterface*>(this) : nullptr;
    }

    QStringList actionNames() const override { return {pressAction(), showMenuAction()}; }
    QStringList keyBindingsForAction(const QString& /*actionName*/) const override { return {}; }
    void doAction(const QString& action) override
    {
        if (card())
            view()->activateCard(card()->name, rect().center(), action == showMenuAction());
        else if (frame())
            view()->activateFrame(*frame(), rect().center());
        else if (link())
            view()->activateLink({*link()}, rect().center());
    }

private:
    QRectF boxInView() const
    {
        constexpr qreal radius = 8; // half the size of the box around a link's midpoint
        const auto boxOf = [this](const std::string& node) { return view()->cardRect(QString::fromStdString(node)); };
        if (const auto* line = link())
            return QRectF(-radius, -radius, 2 * radius, 2 * radius)
                .translated((boxOf(line->from).center() + boxOf(line->to).center()) / 2);
        return card() ? boxOf(card()->name) : view()->frameTitleRect(frameIndex());
    }
    const lab::NodeView* card() const
    {
        const auto& cards = view()->plan().nodes;
        return std::size_t(itemIndex()) < cards.size() ? &cards[std::size_t(itemIndex())] : nullptr;
    }
    std::size_t frameIndex() const { return std::size_t(itemIndex()) - view()->plan().nodes.size(); }
    const lab::picture::DiagramFrame* frame() const
    {
        return !card() && frameIndex() < view()->plan().frames.size() ? &view()->plan().frames[frameIndex()] : nullptr;
    }
    const lab::LinkView* link() const
    {
        const bool isLink = isValid() && !card() && !frame();
        return isLink ? &view()->snapshot()->links[frameIndex() - view()->plan().frames.size()] : nullptr;
    }
};

} // namespace

void installTopologyAccessible() { AccessibleList<TopologyView, AccessibleTopologyItem>::install(); }

} // namespace halab::app
