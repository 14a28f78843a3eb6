#pragma once

// halab run --demo: narrates the scenes of a demo in a terminal.

#include "common/demo/played_scene.h"
#include "lab/session.h"

#include <string>
#include <vector>

namespace halab::app {

/// Formats scenes as lines of at most `columnsMax` columns. It leaves out what the previous scene has already said.
class DemoFormatter {
public:
    static constexpr int columnsMax = 100;

    explicit DemoFormatter(bool hasColour)
        : m_hasColour(hasColour)
    {
    }

    std::vector<std::string> format(const PlayedScene& played);

private:
    struct Cell {
        QString name, text, colorName;

        bool operator==(const Cell&) const = default;
    };
    using Columns = QList<QList<Cell>>;

    void addText(const QString& text, const char* colour, std::vector<std::string>& out);
    void addCluster(const PlayedScene& played, std::vector<std::string>& out);
    void addChart(const PlayedScene& played, std::vector<std::string>& out);
    std::string colourize(const QString& text, const char* colour) const;
    static Columns arrangeCards(const PlayedScene& played);

    bool m_hasColour;
    QString m_gutter; ///< The left margin of the next line. The first line of a scene has its time there.
    QString m_previousLead;
    Columns m_previousCluster;
    QStringList m_previousLinks;
    lab::StepChart m_previousChart;
};

/// Plays the demo of the lab in `options` and prints it. Returns the exit code.
int printDemo(const lab::SessionOptions& options);

} // namespace halab::app
