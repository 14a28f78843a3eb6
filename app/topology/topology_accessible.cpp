#include "topology/topology_accessible.h"

#include "topology/topology_view.h"
#include "widgets/accessible_list.h"
#include "widgets/shown_text.h"

namespace halab::app {

namespace {

/// One node of the picture.
class PictureNode : public AccessibleItem<TopologyView>, public QAccessibleActionInterface {
public:
    using AccessibleItem::AccessibleItem;

    static int countIn(const TopologyView& view) { return view.snapshot() ? int(view.snapshot()->nodes.size()) : 0; }

    bool isValid() const override { return node() != nullptr; }

    QAccessible::State state() const override
    {
        auto state = AccessibleItem::state();
        state.selected = isValid() && view()->selected() == name();
        return state;
    }

    QString text(QAccessible::Text kind) const override
    {
        const auto* shown = node();
        if (!shown)
            return {};
        if (kind == QAccessible::Name)
            return shownLine(shown->name);
        if (kind == QAccessible::Description)
            return view()->descriptionOf(*shown);
        return {};
    }

    QRect rect() const override
    {
        const auto box = view()->cardOf(name()).toRect();
        return {view()->mapToGlobal(box.topLeft()), box.size()};
    }

    void* interface_cast(QAccessible::InterfaceType type) override
    {
        return type == QAccessible::ActionInterface ? static_cast<QAccessibleActionInterface*>(this) : nullptr;
    }

    QStringList actionNames() const override { return {pressAction(), showMenuAction()}; }
    QStringList keyBindingsForAction(const QString&) const override { return {}; }
    void doAction(const QString& action) override
    {
        if (!isValid())
            return;
        if (action == pressAction())
            Q_EMIT view()->nodeSelected(name());
        else if (action == showMenuAction())
            Q_EMIT view()->menuWanted(name(), rect().center());
    }

private:
    const lab::NodeView* node() const
    {
        return place() < countIn(*view()) ? &view()->snapshot()->nodes[std::size_t(place())] : nullptr;
    }
    QString name() const
    {
        const auto* shown = node();
        return shown ? QString::fromStdString(shown->name) : QString();
    }
};

} // namespace

void installTopologyAccessible() { AccessibleList<TopologyView, PictureNode>::install(); }

} // namespace halab::app
