#include "gui/views/sequence/sequence_accessible.h"

#include "gui/kit/widgets/accessible_list.h"
#include "gui/views/sequence/sequence_view.h"

namespace halab::app {

namespace {

/// The accessible interface of one item in the sequence diagram.
class LaneEntry : public AccessibleItem<SequenceView> {
public:
    using AccessibleItem::AccessibleItem;

    static int countIn(const SequenceView& view) { return int(view.placed().size()); }

    bool isValid() const override { return place() < countIn(*view()); }

    QString text(QAccessible::Text kind) const override
    {
        return kind == QAccessible::Name && isValid() ? view()->spoken(*there().item) : QString();
    }

    QRect rect() const override
    {
        if (!isValid())
            return {};
        const auto box = view()->boxOf(there()).toRect();
        return {view()->viewport()->mapToGlobal(box.topLeft()), box.size()};
    }

private:
    const PlacedItem& there() const { return view()->placed()[std::size_t(place())]; }
};

} // namespace

void installSequenceAccessible() { AccessibleList<SequenceView, LaneEntry>::install(); }

} // namespace halab::app
