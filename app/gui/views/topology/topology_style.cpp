#include "gui/views/topology/topology_style.h"

#include "gui/views/topology/state_card_style.h"
#include "gui/views/topology/state_painting.h"

namespace halab::app {

TopologyStyle chooseTopologyStyle(
    const lab::picture::DiagramPlan& plan, const TopologyState& state, const QSizeF& available, CardUse use)
{
    const bool isProjector = use == CardUse::Projector;
    // A projector gives up some of its font size to show the same cards as the lesson.
    for (int percent = 100; percent >= (isProjector ? 55 : 100); percent -= 5) {
        const qreal scale = percent / 100.0;
        auto style = chooseStateCardStyle(plan, state, available / scale, use);
        if (style && (!isProjector || style->cards.kind == NodeCardStyle::Kind::Full))
            return {.cards = style->cards, .measures = std::move(style->measures), .showsState = true, .scale = scale};
    }
    const auto plain = chooseCardStyle(plan, available, use);
    // Show a one-line state summary if the taller cards still fit.
    if (plain.kind != NodeCardStyle::Kind::Icon && !state.cards.empty()) {
        auto banded = plain;
        banded.cardSize.rheight() += StatePainter::bandHeight(plain);
        banded.rowGap = plain.em();
        if (auto measures = measureTopology(plan, banded, available); spareWidth(plan, measures, available))
            return {.cards = banded, .measures = std::move(measures), .showsBands = true};
    }
    return {.cards = plain, .measures = measureTopology(plan, plain, available)};
}

} // namespace halab::app
