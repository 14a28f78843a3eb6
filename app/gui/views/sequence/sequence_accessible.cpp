#include "gui/views/sequence/sequence_accessible.h"

#include "gui/kit/widgets/accessible_list.h"
#include "gui/views/sequence/sequence_view.h"

namespace halab::app {

namespace {

/// The accessible interface of one item in the sequence diagram.
class AccessibleSequenceItem : public AccessibleItem<SequenceView> {
public:
    using AccessibleItem::AccessibleItem;

    static int countIn(const SequenceView& view) { return int(view.placedItems().size()); }

    bool isValid() const override { return itemIndex() < countIn(*view()); }

    QString text(QAccessible::Text kind) const override
    {
        return kind == QAccessible::Name && isValid() ? view()->accessibleText(*placedItem().item) : QString();
    }

    QRect rect() const override
    {
        if (!isValid())
            return {};
        const auto box = view()->boxOf(placedItem()).toRect();
        return {view()->viewport()->mapToGlobal(box.topLeft()), box.size()};
    }

private:
    const PlacedSequenceItem& placedItem() const { return view()->placedItems()[std::size_t(itemIndex())]; }
};

} // namespace

void installSequenceAccessible() { AccessibleList<SequenceView, AccessibleSequenceItem>::install(); }

} // namespace halab::app
