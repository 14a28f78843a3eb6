#include "gui/views/topology/topology_style.h"

#include "gui/views/topology/audience_card.h"
#include "gui/views/topology/state_card_style.h"
#include "gui/views/topology/state_painting.h"

namespace halab::app {

TopologyStyle chooseTopologyStyle(
    const lab::picture::DiagramPlan& plan, const TopologyState& state, const QSizeF& available, CardUse use)
{
    if (use == CardUse::Projector) { // the view shrinks the whole diagram if it does not fit
        const NodeCardStyle cards{.kind = NodeCardStyle::Kind::Large, .cardSize = {}, .targetSize = {}};
        return {.cards = cards, .measures = measureAudienceTopology(plan, state, cards)};
    }
    if (auto style = chooseStateCardStyle(plan, state, available, use))
        return std::move(*style);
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
