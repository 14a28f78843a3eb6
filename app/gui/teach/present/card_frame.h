#pragma once

#include "exercise/snapshot.h"
#include "gui/teach/present/scene_frame.h"

#include <memory>

namespace halab::app {

/// Returns the frame of a talk's card. Its snapshot is that of a lab without nodes and steps.
inline SceneFrame makeCardFrame(const lab::Scene& card)
{
    SceneFrame frame;
    frame.scene = card;
    frame.snapshot = card.moment ? card.moment->snapshot : std::make_shared<const lab::Snapshot>();
    for (const auto& node : frame.snapshot->nodes)
        frame.state.tokens[node.name] = {{.title = QString::fromStdString(node.badge), .status = {}, .isFiring = true}};
    return frame;
}

} // namespace halab::app
