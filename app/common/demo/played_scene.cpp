#include "common/demo/played_scene.h"

namespace halab::app {

PlayedScene makePlayedScene(lab::Scene scene, const lab::SnapshotPtr& snapshot, const StateHistory& history)
{
    PlayedScene out{.scene = std::move(scene), .snapshot = snapshot};
    out.state = history.forAudience(*snapshot, out.scene.step);
    if (out.scene.subject == lab::SceneSubject::Chart) {
        const bool isAboutStep = out.state.parts.evidence == lab::StepEvidence::Charts;
        out.chart.query = makeChartQuery(out.scene.chart, *snapshot, isAboutStep ? out.state.stepStart : zeroTime);
    }
    return out;
}

} // namespace halab::app
