#include "common/output/output_record.h"

#include "base/hash.h"
#include "base/text.h"
#include "base/text_file.h"
#include "export/target.h"

#include <QByteArray>
#include <QByteArrayList>

#include <algorithm>
#include <vector>

namespace halab::app {

namespace {

// Each file has a line in the format of sha256sum. The other lines are comments to that program: "# KEY VALUE".
constexpr char recordHeader[] = "# halab-checksums ";
constexpr std::size_t entryDepthMax = 200;

std::string secretsRecordPath() { return std::string(exports::exportSecretsFolder) + outputChecksumsName; }

bool isPathInsideFolder(const std::string& path)
{
    return !path.empty() && std::ranges::none_of(splitAt(path, '/'), [](const std::string& name) {
        return name.empty() || name == ".." || name == ".git";
    });
}

/// Appends " DEPTH:NAME:CHECKSUM" for the entry and each of its parts.
void appendEntryChecksums(const edit::YamlEntry& entry, std::size_t depth, std::string& out)
{
    out += ' ' + std::to_string(depth) + ':' + QByteArray::number(quint64(entry.name), 36).toStdString() + ':' +
        QByteArray::number(quint64(entry.checksum), 36).toStdString();
    for (const edit::YamlEntry& part : entry.parts)
        appendEntryChecksums(part, depth + 1, out);
}

std::optional<edit::YamlEntry> parseEntryChecksums(const std::string& text)
{
    edit::YamlEntry top;
    std::vector<edit::YamlEntry*> parents{&top};
    for (const QByteArray& word : QByteArray::fromStdString(text).split(' ')) {
        const QByteArrayList fields = word.split(':');
        const std::size_t depth = fields.front().toUInt();
        if (fields.size() != 3 || depth >= std::min(parents.size(), entryDepthMax))
            return std::nullopt;
        parents.resize(depth + 1);
        parents.push_back(&parents.back()->parts.emplace_back(edit::YamlEntry{
            .name = fields[1].toULongLong(nullptr, 36), .checksum = fields[2].toULongLong(nullptr, 36)}));
    }
    return std::move(top.parts.front());
}

void readRecordFile(const PendingFolder& folder, const std::string& path, OutputRecord& out)
{
    const auto lines = splitAt(decodeTextFile(folder.read(path).value_or("")), '\n');
    if (lines.empty() ||
        (lines.front() != recordHeader + std::string("1") && lines.front() != recordHeader + std::string("2")))
        return;
    const std::map<std::string, std::string*> fields{
        {"# input ", &out.input}, {"# target ", &out.target}, {"# described ", &out.described}};
    FileChecksum* file = nullptr;
    for (const std::string& line : lines) {
        const std::string key = line.substr(0, line.find(' ', 2) + 1), value = line.substr(key.size());
        const auto gap = line.find("  ");
        const std::string name = gap == std::string::npos ? std::string() : line.substr(gap + 2);
        if (fields.contains(key))
            *fields.at(key) = value;
        else if (line == "# tried")
            out.isTried = true;
        else if (key == "# entries " && file != nullptr)
            file->entries = parseEntryChecksums(value);
        else if (isPathInsideFolder(name)) // The files of a record are removed when they are no longer generated.
            file = &(out.files[name] = {.sha256 = line.substr(0, gap)});
    }
}

} // namespace

bool FileChecksum::matches(const std::string& bytes) const
{
    return sha256Hex(bytes) == sha256 || sha256Hex(decodeTextFile(bytes)) == sha256;
}

OutputRecord readOutputRecord(const PendingFolder& folder)
{
    OutputRecord out;
    readRecordFile(folder, outputChecksumsName, out);
    readRecordFile(folder, secretsRecordPath(), out);
    return out;
}

void writeOutputRecord(PendingFolder& folder, const OutputRecord& record)
{
    const std::string header = recordHeader + std::string(record.target.empty() ? "1\n" : "2\n");
    std::string text = header, secrets;
    if (!record.target.empty())
        text += "# input " + record.input + "\n# target " + record.target + "\n# described " + record.described +
            (record.isTried ? "\n# tried\n" : "\n");
    for (const auto& [path, checksum] : record.files) {
        (path.starts_with(exports::exportSecretsFolder) ? secrets : text) += checksum.sha256 + "  " + path + '\n';
        if (checksum.entries) {
            appendEntryChecksums(*checksum.entries, 0, text += "# entries");
            text += '\n';
        }
    }
    folder.write(outputChecksumsName, text, 0644);
    if (!secrets.empty())
        folder.write(secretsRecordPath(), header + secrets, 0600);
}

} // namespace halab::app
