#include "gui/views/accessibility/page_tidy.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace halab::app {

namespace page_tidy_detail {

using Elements = std::vector<PageElement>;

bool isText(const PageElement& element) { return element.role == "paragraph" || element.role == "heading"; }

/// Of members of one family, and what stands between them. The text before choices is their question.
PageElement groupOf(Elements members, const Elements& before)
{
    static const QMap<QString, QString> roles{{"radio", "radiogroup"}, {"checkbox", "group"}, {"tab", "tablist"}};
    PageElement group{members.front().id + "+group", roles.value(members.front().role, "list")};
    if (members.front().aria.contains("checked") && !before.empty() && isText(before.back()))
        group.name = before.back().name;
    for (auto& member : members) {
        group.place |= member.place;
        member.family = nullptr;
        if (!group.name.isEmpty() && member.name.startsWith(group.name + u' '))
            member.name.remove(0, group.name.size() + 1);
        if (group.role == "list")
            member = {.id = member.id + "+item", .role = "listitem", .place = member.place, .children = {member}};
    }
    group.children = std::move(members);
    return group;
}

/// A name that contains the first text inside sums up such texts: it is read in their place.
void sayOnce(PageElement& group, Elements& inside, bool takesKeys)
{
    const auto description = group.aria.value("description");
    if (std::ranges::any_of(inside, [&](const auto& one) { return isText(one) && description.contains(one.name); }))
        group.aria.remove("description");
    if (inside.size() == 1 && inside.front().role == "tablist")
        inside.front().name = std::exchange(group.name, {});
    const auto first = std::ranges::find_if(inside, isText);
    if (takesKeys || first == inside.end() || !group.name.contains(first->name))
        return;
    const auto isRepeated = [&](const PageElement& one) { return isText(one) && group.name.contains(one.name); };
    first->name = group.name;
    inside.erase(std::remove_if(first + 1, inside.end(), isRepeated), inside.end());
    group.name.clear();
}

/// A picture that is walked with keys says in its description where one is.
QString roleOfPainted(const PageElement& element, bool takesKeys)
{
    if (takesKeys)
        return "application";
    return element.aria.contains("description") ? "img" : "paragraph";
}

} // namespace page_tidy_detail

void tidyNeighbours(std::vector<PageElement>& elements)
{
    using namespace page_tidy_detail;
    Elements out;
    for (auto next = elements.begin(); next != elements.end();) {
        auto end = next + 1;
        for (auto other = end; next->family && other != elements.end(); ++other)
            if (other->family == next->family)
                end = other + 1;
        auto element = next->family ? groupOf({next, end}, out) : std::move(*next);
        if (!out.empty() && out.back().role == "paragraph" && out.back().name == element.name && !isText(element))
            out.pop_back();
        out.push_back(std::move(element));
        next = end;
    }
    elements = std::move(out);
}

bool placeElement(PageElement element, std::vector<PageElement> inside, bool takesKeys, std::vector<PageElement>& out)
{
    using namespace page_tidy_detail;
    const bool isWindow = element.role == "main" || element.role == "dialog";
    const bool isGroup = element.role.isEmpty() && !inside.empty();
    if (isGroup) {
        sayOnce(element, inside, takesKeys);
        element.role = "group";
    } else if (element.role.isEmpty()) {
        element.role = roleOfPainted(element, takesKeys);
    }
    for (auto& part : inside)
        if (element.role == "main" && part.role == "group")
            part.role = "region";
    const bool isKept = isWindow || !element.name.isEmpty() || element.field || !element.children.empty();
    if (isKept && (isWindow || isGroup))
        element.children = std::exchange(inside, {});
    if (isKept)
        out.push_back(std::move(element));
    std::ranges::move(inside, std::back_inserter(out)); // a control holds no others: they follow it
    return isKept;
}

} // namespace halab::app
