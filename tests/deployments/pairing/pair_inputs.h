#pragma once

// The single deployments in inputs/, and variations of them.

#include "base/text.h"
#include "export/export_support.h"
#include "pairing/pair.h"

namespace halab::test {

using Replacements = std::vector<std::pair<std::string, std::string>>;

inline const std::vector<std::string> twoMachines{"10.0.0.11", "10.0.0.12"};

/// Returns the files of an input. Each replacement must apply. One whose first text starts with "+" adds that file.
inline edit::FileTexts readPairInput(const std::string& name, const Replacements& replacements = {})
{
    const std::string folder =
        QFileInfo(sourceFolder()).canonicalFilePath().toStdString() + "/tests/deployments/pairing/inputs/" + name;
    const auto files = deploy::collectFiles(makeMachineHost()->host().disk(), {folder}).value();
    edit::FileTexts out;
    for (const auto& [path, text] : files.texts)
        out[path.substr(folder.size() + 1)] = text;
    for (const auto& [from, to] : replacements) {
        const auto before = out;
        for (auto& [path, text] : out)
            replaceAll(text, from, to);
        if (from.starts_with('+'))
            out[from.substr(1)] = to;
        if (out == before)
            qFatal("%s has no %s", name.c_str(), from.c_str());
    }
    return out;
}

inline edit::FileTexts withChanges(const edit::FileTexts& files, edit::FileTexts changed)
{
    changed.insert(files.begin(), files.end());
    return changed;
}

/// Returns all texts of a result, for searching and for failure messages.
inline std::string printPair(const pairing::PairResult& result)
{
    std::string out = result.problem + "\n";
    for (const auto* lines : {&result.warnings, &result.notes, &result.stillSingle, &result.manualLines})
        out += joined(*lines, "\n") + "\n";
    for (const pairing::RolloutStep& step : result.rollout)
        out += joined(formatCommands(step), "\n") + "\n";
    for (const auto& [file, text] : result.files)
        out += "== " + file + "\n" + text;
    return out;
}

/// Returns the first of `parts` that `text` lacks, followed by `text`, or an empty string. With a leading "!", `text`
/// must lack the part.
inline std::string findUnmetExpectation(const std::string& text, const std::vector<std::string>& parts)
{
    for (const std::string& part : parts)
        if ((!text.contains(part.substr(part.starts_with('!') ? 1 : 0))) != part.starts_with('!'))
            return part + "\n" + text;
    return {};
}

} // namespace halab::test
