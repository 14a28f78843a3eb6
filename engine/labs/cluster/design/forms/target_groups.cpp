#include "cluster/design/forms/target_groups.h"

#include "base/i18n.h"
#include "base/text.h"
#include "base/yaml_access.h"
#include "base/yaml_writer.h"
#include "cluster/design/forms/label_fields.h"
#include "cluster/design/link_settings.h"
#include "settings/exporters.h"

#include <algorithm>
#include <set>

namespace halab::lab {

namespace {

constexpr std::size_t jobAddressesMax = 2000;
constexpr char furtherGroupSuffix[] = ".new";

std::string groupSuffix(std::size_t index) { return "." + std::to_string(index + 1); }

/// Returns the addresses and labels of one group, with the keys that those of a whole job have.
FormValues valuesOfGroup(const FormValues& values, const std::string& suffix)
{
    FormValues out;
    for (const std::string key : {addressesField, labelsField})
        if (values.contains(key + suffix))
            out[key] = values.at(key + suffix);
    return out;
}

std::string formatGroupLabels(std::map<std::string, std::string> labels)
{
    labels.erase("job");
    labels.erase(deploy::exporterLabel);
    return formatLabelsValue(labels);
}

/// Returns the labels that all static groups of the job have.
std::map<std::string, std::string> findCommonLabels(const deploy::ScrapeJob& job)
{
    auto out = job.staticGroups.empty() ? std::map<std::string, std::string>() : job.staticGroups.front().labels;
    for (const deploy::StaticGroup& group : job.staticGroups)
        std::erase_if(out, [&](const auto& label) { return !std::ranges::contains(group.labels, label); });
    return out;
}

std::string formatTargetItems(const std::vector<std::string>& addresses, const std::string& indent)
{
    std::string out;
    for (const std::string& address : addresses)
        out += indent + "- " + yaml::quoteScalar(address) + "\n";
    return out;
}

/// Removes `removed` from one list of targets, and appends `added`.
Status updateTargetList(edit::YamlEditor& file, const edit::YamlPath& group, const std::set<std::string>& removed,
    const std::vector<std::string>& added)
{
    constexpr std::size_t singleEditsMax = 10; // Each edit parses the whole file.
    const auto list = group / "targets";
    std::vector<std::string> wanted;
    std::vector<std::size_t> indices;
    const auto& items = itemsOf(file.at(group), "targets");
    for (std::size_t i = 0; i < items.size(); ++i) {
        if (removed.contains(items[i].scalar))
            indices.insert(indices.begin(), i);
        else
            wanted.push_back(items[i].scalar);
    }
    const bool keepsList = !wanted.empty() && indices.size() + added.size() <= singleEditsMax;
    if (indices.empty() && added.empty())
        return {};
    if (keepsList) {
        for (const std::string& address : added)
            HALAB_TRY(file.addItem(list, formatTargetItems({address}, {}), {}));
        for (const std::size_t index : indices)
            HALAB_TRY(file.removeItem(list / index, {}));
        return {};
    }
    wanted.append_range(added);
    if (wanted.empty() || file.at(group)->members.size() > 1)
        return setYamlSource(file, group, "targets", yaml::formatFlowList(wanted));
    // A group without other keys is written again, with one address on each line.
    const edit::YamlPath groups(group.begin(), group.end() - 1);
    const std::size_t index = std::stoul(group.back());
    HALAB_TRY(file.insertItem(groups, index + 1, "- targets:\n" + formatTargetItems(wanted, "  "), {}));
    return removeYamlItem(file, group);
}

/// Returns the new addresses for each static group. One that stands in the place of a removed address joins that one's
/// group, and so keeps its labels. Any other joins the group of the address above it.
std::map<std::size_t, std::vector<std::string>> assignToGroups(const deploy::ScrapeJob& job,
    const std::vector<std::string>& wanted, const std::set<std::string>& known, const std::set<std::string>& removed)
{
    const auto present = job.staticAddresses();
    std::vector<std::size_t> groups;
    for (std::size_t i = 0; i < job.staticGroups.size(); ++i)
        groups.insert(groups.end(), job.staticGroups[i].addresses.size(), i);
    std::map<std::string_view, std::size_t> positions;
    for (std::size_t i = 0; i < present.size(); ++i)
        positions.try_emplace(present[i], i);
    std::map<std::size_t, std::vector<std::string>> out;
    std::size_t next = 0;
    for (const std::string& address : wanted) {
        if (positions.contains(address))
            next = positions.at(address) + 1;
        if (known.contains(address))
            continue;
        if (next < present.size() && removed.contains(present[next]))
            ++next;
        out[next == 0 ? 0 : groups[next - 1]].push_back(address);
    }
    return out;
}

Status writeAddresses(edit::YamlEditor& file, const deploy::ScrapeJob& job, const FormChange& change)
{
    const auto before = splitAddressList(formValue(change.before, addressesField)), present = job.staticAddresses();
    const auto wanted = splitAddressList(change.after.at(addressesField));
    std::set<std::string> removed(before.begin(), before.end()), known = removed;
    known.insert(present.begin(), present.end());
    for (const std::string& address : wanted)
        removed.erase(address);
    auto added = assignToGroups(job, wanted, known, removed);
    const std::size_t groups = job.staticGroups.size();
    if (groups == 0)
        return appendListItem(file, job.path / "static_configs", "- targets:\n" + formatTargetItems(added[0], "  "));
    for (std::size_t i = 0; i < groups; ++i)
        HALAB_TRY(updateTargetList(file, job.path / "static_configs" / i, removed, added[i]));
    return {};
}

std::string formatStaticGroup(const FormValues& values, const std::string& indent, const std::string& extraLabel)
{
    const auto addresses = splitAddressList(formValue(values, addressesField));
    if (addresses.empty())
        return {};
    const std::string labels =
        formatLabelMembers(values, indent + "    ") + (extraLabel.empty() ? "" : indent + "    " + extraLabel + "\n");
    return indent + "- targets:\n" + formatTargetItems(addresses, indent + "  ") +
        (labels.empty() ? "" : indent + "  labels:\n" + labels);
}

/// Applies the fields of one of several groups. A group without addresses is removed.
Status writeGroup(edit::YamlEditor& file, const deploy::ScrapeJob& job, std::size_t index, const FormChange& change)
{
    const auto path = job.path / "static_configs" / index;
    if (change.changes(addressesField)) {
        const auto before = splitAddressList(formValue(change.before, addressesField));
        auto added = splitAddressList(change.after.at(addressesField));
        if (added.empty())
            return removeYamlItem(file, path);
        std::set<std::string> removed(before.begin(), before.end());
        std::erase_if(added, [&](const std::string& address) {
            return removed.erase(address) > 0 || std::ranges::contains(job.staticGroups[index].addresses, address);
        });
        HALAB_TRY(updateTargetList(file, path, removed, added));
    }
    return writeLabelChanges(file, path, change);
}

} // namespace

std::vector<std::string> splitAddressList(std::string text)
{
    std::ranges::replace_if(
        text, [](char c) { return std::string_view(",;\n\r\t'\"").contains(c); }, ' ');
    std::vector<std::string> out;
    std::set<std::string> seen{"", "-", "[", "]"};
    for (std::string word : splitAt(text, ' '))
        if (seen.insert(word).second)
            out.push_back(std::move(word));
    return out;
}

void readTargetGroups(const deploy::ScrapeJob& job, FormValues& values)
{
    values[addressesField] = joined(job.staticAddresses(), "\n");
    values[labelsField] = formatGroupLabels(findCommonLabels(job));
    for (std::size_t i = 0; job.staticGroups.size() > 1 && i < job.staticGroups.size(); ++i) {
        values[addressesField + groupSuffix(i)] = joined(job.staticGroups[i].addresses, "\n");
        values[labelsField + groupSuffix(i)] = formatGroupLabels(job.staticGroups[i].labels);
    }
}

std::vector<FormField> listTargetGroupFields(
    const deploy::ScrapeJob& job, const FormValues& values, const FormField& list, const AddressCheck& check)
{
    FormValues stored;
    readTargetGroups(job, stored);
    const auto present = job.staticAddresses();
    const std::set<std::string> known(present.begin(), present.end());
    std::set<std::string> seen;
    std::vector<FormField> out;
    const auto addGroup = [&](const std::string& suffix, const std::string& label) {
        FormField field = list;
        field.key = addressesField + suffix;
        field.label = label;
        field.input = FormField::Input::Lines;
        field.hint = out.empty() ? list.hint : std::string();
        const auto addresses = splitAddressList(formValue(values, field.key));
        for (const std::string& address : addresses) {
            const bool isRepeated = !seen.insert(address).second;
            if (field.problem.empty() && !known.contains(address))
                field.problem = check(address);
            if (field.problem.empty() && isRepeated)
                field.problem = formatText(I18n::tr("%1 is in another group already."), {address});
        }
        out.push_back(std::move(field));
        if (addresses.empty() && (!job.name.value.empty() || suffix == furtherGroupSuffix))
            return;
        out.push_back(makeLabelsField(valuesOfGroup(values, suffix), {"job", deploy::exporterLabel}));
        out.back().key += suffix;
    };
    // A journal may have edited all groups of a job as one list.
    const bool isOneList = job.staticGroups.size() < 2 || valuesOfGroup(values, {}) != valuesOfGroup(stored, {});
    if (isOneList)
        addGroup({}, list.label);
    for (std::size_t i = 0; !isOneList && i < job.staticGroups.size(); ++i)
        addGroup(groupSuffix(i), formatText(I18n::tr("%1 of group %2"), {list.label, std::to_string(i + 1)}));
    if (!seen.empty())
        addGroup(furtherGroupSuffix, formatText(I18n::tr("%1 of a further group, with other labels"), {list.label}));
    if (seen.empty())
        out.front().problem = I18n::tr("Enter at least one address.");
    else if (seen.size() > jobAddressesMax)
        out.front().problem =
            formatText(I18n::tr("A job can have %1 addresses here."), {std::to_string(jobAddressesMax)});
    return out;
}

std::string formatNewTargetGroups(const FormValues& values, const std::string& indent, const std::string& extraLabel)
{
    return formatStaticGroup(values, indent, extraLabel) +
        formatStaticGroup(valuesOfGroup(values, furtherGroupSuffix), indent, extraLabel);
}

Status writeTargetGroups(
    edit::YamlEditor& file, const deploy::ScrapeJob& job, const FormChange& change, const std::string& extraLabel)
{
    const auto groups = job.path / "static_configs";
    if (change.changes(addressesField))
        HALAB_TRY(writeAddresses(file, job, change));
    for (std::size_t i = 0; i < itemsOf(file.at(groups)).size(); ++i)
        HALAB_TRY(writeLabelChanges(file, groups / i, change));
    if (const auto further = formatStaticGroup(valuesOfGroup(change.after, furtherGroupSuffix), {}, extraLabel);
        !further.empty())
        HALAB_TRY(appendListItem(file, groups, further));
    for (std::size_t i = job.staticGroups.size(); i-- > 0;)
        HALAB_TRY(writeGroup(file, job, i,
            {.name = change.name,
                .before = valuesOfGroup(change.before, groupSuffix(i)),
                .after = valuesOfGroup(change.after, groupSuffix(i))}));
    return {};
}

} // namespace halab::lab
