#include "gui/views/sequence/step_story_accessible.h"

#include "gui/kit/widgets/accessible_list.h"
#include "gui/views/sequence/step_story_view.h"

namespace halab::app {

namespace {

/// The accessible interface of one block of a step's story.
class StoryEntry : public AccessibleItem<StepStoryView> {
public:
    using AccessibleItem::AccessibleItem;

    static int countIn(const StepStoryView& view) { return int(view.shown().size()); }

    bool isValid() const override { return place() < countIn(*view()); }

    QString text(QAccessible::Text kind) const override
    {
        return kind == QAccessible::Name && isValid() ? view()->spoken(there()) : QString();
    }

    QRect rect() const override
    {
        if (!isValid())
            return {};
        const auto box = view()->boxOf(there()).toRect();
        return {view()->viewport()->mapToGlobal(box.topLeft()), box.size()};
    }

private:
    const PlacedBlock& there() const { return view()->shown()[std::size_t(place())]; }
};

} // namespace

void installStoryAccessible() { AccessibleList<StepStoryView, StoryEntry>::install(); }

} // namespace halab::app
