#pragma once

// halab run --demo: narrates the scenes of a demo in a terminal.

#include "cli/cluster_text.h"
#include "common/demo/played_scene.h"
#include "common/talk/talk.h"
#include "lab/session.h"

#include <string>
#include <vector>

namespace halab::app {

/// Formats scenes as lines of at most `columnsMax` columns, or fewer on request. It leaves out what the previous scene
/// has already said.
class DemoFormatter {
public:
    static constexpr int columnsMax = 100;

    explicit DemoFormatter(bool hasColour)
        : m_hasColour(hasColour)
    {
    }

    std::vector<std::string> format(const PlayedScene& played, int columns = columnsMax);

private:
    using Columns = QList<QList<NodeText>>;

    void addText(const QString& text, const char* colour, std::vector<std::string>& out);
    void addCluster(const PlayedScene& played, std::vector<std::string>& out);
    void addChart(const PlayedScene& played, std::vector<std::string>& out);
    void addSubject(const PlayedScene& played, std::vector<std::string>& out);
    void addTimeline(const PlayedScene& played, std::vector<std::string>& out);
    void addFile(const lab::Scene& scene, std::vector<std::string>& out) const;
    std::string colourize(const QString& text, const char* colour) const;
    static Columns arrangeCards(const PlayedScene& played);

    bool m_hasColour;
    int m_columns = columnsMax;
    QString m_gutter; ///< The left margin of the next line. The first line of a scene has its time there.
    QString m_previousLead;
    QStringList m_takeaways; ///< Those printed so far. A summary that would only repeat them gets no list.
    Columns m_previousCluster;
    QStringList m_previousLinks;
    lab::StepChart m_previousChart;
};

/// Prints the cards of `talk`, and plays its labs with `options`. Stops at the first demo that fails, and returns the
/// exit code.
int printTalk(const Talk& talk, lab::SessionOptions options, bool skipsIdleTime);

} // namespace halab::app
