#include "cluster/design/mock_edits.h"

#include "base/i18n.h"
#include "cluster/design/design_links.h"
#include "cluster/design/forms/design_form.h"
#include "cluster/design/forms/scrape_jobs.h"
#include "cluster/design/link_settings.h"
#include "cluster/design/mocks.h"

#include <algorithm>

namespace halab::lab {

namespace {

/// Gives the parts to the start of the link and to the nodes that share its file, or takes them away.
Result<std::string> editMockLink(ClusterDesign& design, const DesignEdit& change, const std::vector<DesignPart>& parts)
{
    const auto from = std::ranges::find(design.nodes, change.name, &NodeSpec::name);
    if (from == design.nodes.end())
        return fail(ErrorKind::NotFound, "there is no node “" + change.name + "” in this cluster");
    auto servers = change.onlyNode.empty() ? findNodesSharingFile(design.nodes, *from, mainConfigPathOf(*from))
                                           : std::vector<std::string>();
    servers.push_back(change.name);
    for (const DesignPart& part : parts) {
        const FormValues values = readForm(design, part).values();
        for (const std::string& server : servers) {
            if (change.verb == DesignEdit::unlink)
                HALAB_TRY(removeDesignPart(design, part, server));
            else if (part.kind != PartKind::Receiver)
                HALAB_TRY(copyJob(design, *std::ranges::find(design.nodes, server, &NodeSpec::name), part.name));
            else
                HALAB_TRY(writeForm(design, {.kind = part.kind}, values, server));
        }
    }
    return change.name;
}

} // namespace

std::optional<Result<std::string>> applyMockEdit(ClusterDesign& design, const DesignEdit& change)
{
    constexpr std::array<std::string_view, 5> nodeVerbs{
        DesignEdit::remove, DesignEdit::rename, DesignEdit::move, DesignEdit::replicate, DesignEdit::swap};
    const bool isLinkEdit = change.verb == DesignEdit::link || change.verb == DesignEdit::unlink;
    const std::string& name = isLinkEdit ? change.to : change.name;
    if ((!isLinkEdit && !std::ranges::contains(nodeVerbs, change.verb)) ||
        std::ranges::contains(design.nodes, name, &NodeSpec::name))
        return std::nullopt;
    const auto parts = findPartsOfNode(withMocks(design.nodes, design.site), name);
    if (parts.empty())
        return std::nullopt;
    if (isLinkEdit)
        return editMockLink(design, change, parts);
    if (change.verb == DesignEdit::rename)
        return writeForm(design, parts.front(), {{nameField, change.to}}, {});
    if (change.verb != DesignEdit::remove)
        return fail(ErrorKind::InvalidInput,
            formatText(I18n::tr("%1 is a mock of real addresses. Change them in its settings."), {name}));
    for (const DesignPart& part : parts)
        HALAB_TRY(removeDesignPart(design, part, {}));
    return name;
}

} // namespace halab::lab
