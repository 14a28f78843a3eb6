#include "gui/views/sequence/step_story_accessible.h"

#include "gui/kit/widgets/accessible_list.h"
#include "gui/views/sequence/step_story_view.h"

namespace halab::app {

namespace {

/// Exposes one item of StepStoryView, the diagram of what happened during a step, to screen readers.
class AccessibleStoryBlock : public AccessibleItem<StepStoryView> {
public:
    using AccessibleItem::AccessibleItem;

    static int countIn(const StepStoryView& view) { return int(view.placedBlocks().size()); }

    bool isValid() const override { return itemIndex() < countIn(*view()); }

    QString text(QAccessible::Text kind) const override
    {
        return kind == QAccessible::Name && isValid() ? view()->accessibleText(placedBlock()) : QString();
    }

    QRect rect() const override
    {
        if (!isValid())
            return {};
        const auto box = view()->boxOf(placedBlock()).toRect();
        return {view()->viewport()->mapToGlobal(box.topLeft()), box.size()};
    }

private:
    const PlacedBlock& placedBlock() const { return view()->placedBlocks()[std::size_t(itemIndex())]; }
};

} // namespace

void installStoryAccessible() { AccessibleList<StepStoryView, AccessibleStoryBlock>::install(); }

} // namespace halab::app
