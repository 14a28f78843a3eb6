#pragma once

// The panels that a lab's card and the debrief of an incident share.

#include "exercise/scene_line.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"

#include <QVBoxLayout>

#include <vector>

namespace halab::app {

inline QFrame* makeCardPanel(QWidget* parent)
{
    auto* panel = new QFrame(parent);
    panel->setProperty("card", true);
    (new QVBoxLayout(panel))->setContentsMargins(12, 10, 12, 10);
    return panel;
}

/// Returns a panel with changed lines of files and flags.
inline QWidget* makeChangePanel(const std::vector<lab::SceneLine>& lines, QWidget* parent)
{
    using enum lab::SceneLine::Kind;
    auto* panel = makeCardPanel(parent);
    panel->setObjectName(QStringLiteral("cardRepair"));
    panel->layout()->setSpacing(1);
    for (const auto& line : lines) {
        const bool isHeading = line.kind == Heading;
        const auto* sign = line.kind == Added ? "+ " : line.kind == Removed ? "- " : "  ";
        const auto* role = line.kind == Added ? "ok" : line.kind == Removed ? "error" : "muted";
        auto* label = makePlainLabel(sanitizeText((isHeading ? "" : sign) + line.text), role, panel);
        label->setFont(isHeading ? Theme::font(1, QFont::DemiBold) : Theme::mono(1));
        panel->layout()->addWidget(label);
    }
    return panel;
}

} // namespace halab::app
