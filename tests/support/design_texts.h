#pragma once

// Builds and edits designs from short texts, for tables of test cases.

#include "cluster/design/cluster_design.h"
#include "cluster/design/link_settings.h"
#include "support/company_design.h"

#include <QStringList>

#include <algorithm>

namespace halab::test {

inline halab::lab::ClusterDesign makeCompanyDesign()
{
    halab::lab::ClusterDesign design;
    design.title = "shop";
    for (const halab::lab::DesignEdit& edit : companyDesignEdits())
        if (const auto result = applyDesignEdit(design, edit); !result)
            qFatal("%s", result.error().toString().c_str());
    return design;
}
inline std::string& mainConfigOf(halab::lab::ClusterDesign& design, const std::string& name)
{
    halab::lab::NodeSpec& node = *std::ranges::find(design.nodes, name, &halab::lab::NodeSpec::name);
    return node.files.at(mainConfigPathOf(node));
}
/// Parses "KIND NAME;key=value;key=value". The name "+" adds a part.
inline halab::lab::DesignEdit parseFormEdit(const QString& text)
{
    const QStringList parts = text.split(u';'), head = parts.front().split(u' ');
    halab::lab::DesignEdit out{.verb = halab::lab::DesignEdit::configure,
        .name = head[1] == u"+" ? "" : head[1].toStdString(),
        .part = head[0].toStdString()};
    for (const QString& entry : parts.mid(1))
        out.values[entry.section(u'=', 0, 0).toStdString()] = entry.section(u'=', 1).toStdString();
    return out;
}
/// Applies a change "OLD=>NEW" to all files. An empty one changes nothing.
inline void typeIntoFiles(halab::lab::ClusterDesign& design, const QString& change)
{
    for (halab::lab::NodeSpec& node : design.nodes)
        for (auto& [path, text] : node.files)
            if (!change.isEmpty())
                node.originalFiles[path] = text = QString::fromStdString(text)
                                                      .replace(change.section("=>", 0, 0), change.section("=>", 1))
                                                      .toStdString();
}

} // namespace halab::test
